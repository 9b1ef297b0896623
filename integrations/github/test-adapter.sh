#!/usr/bin/env bash
# What the GitHub action does in the folder of a project: builds its adapter, runs the scenarios that
# ship, and makes random runs. Scenarios that earlier runs saved in whitewater-out come first. Each
# failure gets a page in whitewater-pages.
#
#   test-adapter.sh ADAPTER [MINUTES [BUILD-COMMAND]]
set -uo pipefail
whitewater=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
adapter=$1 minutes=${2:-10} build=${3:-true}
reports=$(mktemp -d)
trap 'rm -rf "$reports"' EXIT

test -d "$whitewater/dist" || npm ci --prefix "$whitewater" --no-audit --no-fund || exit
bash -c "$build" || exit

node "$whitewater/bin/whitewater.js" run "$whitewater/scenarios" --adapter "$adapter" \
  --html whitewater-pages --reporter markdown --output "$reports/scenarios.md"
scenarios=$?
node "$whitewater/bin/whitewater.js" fuzz --adapter "$adapter" --minutes "$minutes" \
  --html whitewater-pages --seed "${GITHUB_RUN_ID:-1}" --reporter markdown >"$reports/fuzz.md"
fuzz=$?

# One story is enough: the other report gives only its title.
if ((scenarios > 0)); then
  summary=$(cat "$reports/scenarios.md" && head -n 1 "$reports/fuzz.md")
else
  summary=$(head -n 1 "$reports/scenarios.md" && cat "$reports/fuzz.md")
fi
printf '%s\n' "$summary" | tee -a "${GITHUB_STEP_SUMMARY:-/dev/null}"
exit $((scenarios > fuzz ? scenarios : fuzz))
