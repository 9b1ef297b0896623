"""Lets an adapter in this folder import the package `kit`, which takes this module's place."""

import importlib
import os
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
del sys.modules["kit"]
importlib.import_module("kit")
