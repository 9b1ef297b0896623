#!/bin/sh
# Runs PySyncObj in Whitewater, or with `--black-box` as a black box. build.sh copies it to bin/.
adapters=$(dirname "$0")/..
case "$*" in
'') main=adapter.py ;;
--black-box) main=black_box.py ;;
*) echo "usage: $0 [--black-box]" >&2 && exit 2 ;;
esac
export PYTHONHASHSEED=0 PYTHONPATH="$adapters/python:$adapters/pysyncobj/target"
exec python3 -S "$adapters/pysyncobj/$main"
