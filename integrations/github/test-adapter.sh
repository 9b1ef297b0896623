#!/usr/bin/env bash
# What the GitHub action does in the folder of a project: builds its adapter, runs the scenarios that
# ship, and makes random runs. Scenarios that earlier runs saved in whitewater-out come first. Each
# failure gets a page in whitewater-pages.
#
#   test-adapter.sh ADAPTER [MINUTES [BUILD-COMMAND [KNOWN-FINDINGS]]]
set -uo pipefail
whitewater=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
tested=(--adapter "$1") minutes=${2:-10} build=${3:-true}
test -z "${4:-}" || tested+=(--known "$4")
reports=$(mktemp -d)
trap 'rm -rf "$reports"' EXIT

test -d "$whitewater/dist" || npm ci --prefix "$whitewater" --no-audit --no-fund || exit
bash -c "$build" || exit

node "$whitewater/bin/whitewater.js" run "$whitewater/scenarios" "${tested[@]}" \
  --html whitewater-pages --reporter markdown --output "$reports/scenarios.md"
scenarios=$?
node "$whitewater/bin/whitewater.js" fuzz "${tested[@]}" --minutes "$minutes" \
  --html whitewater-pages --seed "${GITHUB_RUN_ID:-1}" --reporter markdown >"$reports/fuzz.md"
fuzz=$?

# One story is enough: the other report gives only its title, and what was not tested.
brief() { sed -n '1p; /^<details>/,$p' "$1"; }
if ((scenarios > 0)); then
  summary=$(cat "$reports/scenarios.md" && echo && brief "$reports/fuzz.md")
else
  summary=$(brief "$reports/scenarios.md" && echo && cat "$reports/fuzz.md")
fi
printf '%s\n' "$summary" | tee -a "${GITHUB_STEP_SUMMARY:-/dev/null}"
exit $((scenarios > fuzz ? scenarios : fuzz))
