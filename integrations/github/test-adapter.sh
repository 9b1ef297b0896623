#!/usr/bin/env bash
# What the GitHub action does in the folder of a project: builds and checks its adapter, and runs the
# suite, the project's own tests and random runs. Scenarios that earlier runs saved in whitewater-out
# come before those. A service has no adapter, and no use for the suite. Each failure gets a page in whitewater-pages.
#
#   test-adapter.sh ADAPTER [MINUTES [BUILD-COMMAND [KNOWN-FINDINGS]]]
#
# An empty ADAPTER stands for the one in whitewater.config.json.
# WHITEWATER_TESTS, WHITEWATER_RUNS, WHITEWATER_ONE_MORE_FAULT, WHITEWATER_SEED, WHITEWATER_FAIL_ON,
# WHITEWATER_WAIVE and WHITEWATER_SUITE_EDITION are the other inputs of action.yml. Without a seed, one is drawn.
set -uo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
adapter=${1:-} minutes=${2:-10} build=${3:-true} known=${4:-}
accept="--known ${known:-known.json} --update-known"
if [[ -z $adapter$known ]] && grep -qs '"known"[[:space:]]*:' whitewater.config.json; then
  accept=--update-known
elif [[ -z $known ]] && grep -qs 'whitewater known findings' known.json; then
  known=known.json
fi
read -rd '' -a tests <<<"${WHITEWATER_TESTS:-}"
options=(${adapter:+--adapter "$adapter"} ${known:+--known "$known"} --html whitewater-pages --reporter markdown)
test -z "${WHITEWATER_FAIL_ON:-}" || options+=(--fail-on "$WHITEWATER_FAIL_ON")
read -rd '' -a rules <<<"${WHITEWATER_WAIVE:-}"
for rule in ${rules[@]+"${rules[@]}"}; do options+=(--waive "$rule"); done
scratch=$(mktemp -d)
# The record of the build must not go into the cache, which lacks the program.
trap 'rm -rf "$scratch" whitewater-out/.build' EXIT

# To install a Node here would change that of the job's later steps.
if ! node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)'; then
  echo 'whitewater: needs Node 26 or newer; add actions/setup-node before this step' >&2
  exit 2
fi
test -f "$home/dist/command/main.js" || (cd "$home" && npm ci --include=dev --no-audit --no-fund) || exit
bash -c "$build" || exit

# The command is on its PATH, so that reports call it `whitewater`.
ln -s "$home/bin/whitewater.js" "$scratch/whitewater"
whitewater() { PATH=$scratch:$PATH node "$scratch/whitewater" "$@"; }
say() { tee -a "${GITHUB_STEP_SUMMARY:-/dev/null}"; }

# A folder `scenarios` may be about something else. The command knows which files count.
if [[ -z ${tests[*]:-} && -d scenarios && $(whitewater check scenarios 2>&1) != *'whitewater: no .raft files in '* ]]; then
  tests=(scenarios)
fi

# Without an adapter and a project file, this ends the job before it could test the built-in Raft.
status=0 suite=--suite
if [[ -z $adapter ]] && grep -Eqs '"(service|machine)"[[:space:]]*:' whitewater.config.json; then
  suite=
else
  whitewater check-adapter ${adapter:+"$adapter"} || status=$?
fi
if ((status > 1)); then
  echo '### ✗ The adapter does not work, so nothing ran. The log says why.' | say
  exit "$status"
elif ((status == 1)); then
  printf '### ✗ check-adapter failed, which may cause what follows. The log says why.\n\n' | say
fi

# GitHub keeps the first ten errors of a step, so the annotations of the suite wait until all others are out.
hold_annotations() {
  local line
  while IFS= read -r line || [[ -n $line ]]; do
    [[ $line != *'only the random tests of the suite can run'* ]] || touch "$scratch/black-box"
    if [[ $line == ::* ]]; then printf '%s\n' "$line" >>"$scratch/annotations"; else printf '%s\n' "$line" >&2; fi
  done
}

# One story is enough: every other report gives only its title, what was not tested, and what was cut.
failed=0
part() {
  local title=$1 ended=0 lines='1p; /^> /p; /^<details>/,/^<\/details>/p' report=$scratch/report.md
  shift
  : >"$report"
  if [[ $1 == fuzz ]]; then
    whitewater "$@" "${options[@]}" >"$report" || ended=$?
    cat "$report"
  elif [[ $1 == suite ]]; then
    { whitewater "$@" "${options[@]}" --output "$report" 2>&1 >&3 3>&- | hold_annotations; } 3>&1 || ended=$?
    if ((ended == 2)) && [[ -f $scratch/black-box ]]; then
      printf '### %s: left out, because only its random tests can run on this adapter. The log says what to add.\n\n' \
        "$title" >>"$scratch/summary.md"
      return
    fi
  else
    whitewater "$@" "${options[@]}" --output "$report" || ended=$?
  fi
  test -s "$report" || echo '### ✗ did not run. The log says why.' >"$report"
  ((failed > 0 || ended == 0)) || lines=p
  sed -n "1s/^### /### $title: /; $lines" "$report" >>"$scratch/summary.md"
  echo >>"$scratch/summary.md"
  failed=$((ended > failed ? ended : failed))
}

test -z "$suite" || part 'The suite' suite ${WHITEWATER_SUITE_EDITION:+--edition "$WHITEWATER_SUITE_EDITION"}
if [[ -n ${tests[*]:-} ]]; then
  part 'Your tests' run "${tests[@]}"
else
  printf '### Your tests: none, because there are no .raft files in a folder "scenarios"\n\n' >>"$scratch/summary.md"
fi
# A cancelled job leaves its progress in the cache, and that may be the progress of another commit.
part 'Random runs' fuzz --fresh --minutes "$minutes" ${WHITEWATER_RUNS:+--runs "$WHITEWATER_RUNS"} \
  --seed "${WHITEWATER_SEED:-random}"
if [[ -n ${WHITEWATER_ONE_MORE_FAULT:-} && -n $suite${tests[*]:-} ]]; then
  # With a folder of its own, it does not report the bugs of the random runs again.
  part 'One more fault' fuzz $suite ${tests[@]+"${tests[@]}"} --fresh --minutes "$WHITEWATER_ONE_MORE_FAULT" \
    --seed "${WHITEWATER_SEED:-random}" --out whitewater-out/one-more-fault
fi
test ! -f "$scratch/annotations" || cat "$scratch/annotations" >&2
if ((failed == 1)) && [[ -n $suite ]]; then
  echo "To accept a failure until it is fixed, repeat it with \`$accept\`." \
    >>"$scratch/summary.md"
fi
say <"$scratch/summary.md"
exit $((failed > status ? failed : status))
