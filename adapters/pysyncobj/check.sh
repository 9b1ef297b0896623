#!/usr/bin/env bash
# Checks the black box, after build.sh: random runs find that a piece of a snapshot commits entries.
# To prove that it is this defect, the same run must pass on a copy of the library with it repaired.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
original='adapters/bin/pysyncobj-0.3.17 --black-box'
repaired="$scratch/bin/pysyncobj-0.3.17 --black-box"

mkdir "$scratch/bin"
cp adapters/bin/pysyncobj-0.3.17 "$scratch/bin"
cp -R adapters/python adapters/pysyncobj "$scratch"
python3 - "$scratch/pysyncobj/target/pysyncobj/syncobj.py" <<'PYTHON'
import pathlib, sys

file = pathlib.Path(sys.argv[1])
before, after = file.read_text().split("self.__sendNextNodeIdx(node, success=True)\n")
repair = "self.__sendNextNodeIdx(node, success=True)\n" + " " * 16 + "else:\n" + " " * 20 + "return\n"
file.write_text(before + repair + after)
PYTHON

node bin/whitewater.js check-adapter "$original"
# These are the first runs of the default session, from the one that last showed the defect.
# Other defects fail some of them too.
for run in 1.{12..19} 1.{0..11}; do
  status=0
  node bin/whitewater.js replay "$run" --no-cause --verbose --adapter "$original" >"$scratch/report" || status=$?
  if ((status == 1)) && grep -qi 'state.machine.safety' "$scratch/report" &&
    node bin/whitewater.js replay "$run" --no-cause --adapter "$repaired" >/dev/null; then
    printf 'The black box finds the snapshot defect in run %s:\n' "$run"
    grep -m 1 '^✗' "$scratch/report"
    exit
  fi
done
echo 'None of 20 runs of the black box fails by the snapshot defect alone.' >&2
exit 1
