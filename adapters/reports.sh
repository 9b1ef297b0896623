#!/usr/bin/env bash
# Runs the test of each bug report in */reports/, after build.sh, and expects it to fail as the report says.
# Name adapters or folders to run only those: `adapters/reports.sh etcd hashicorp/reports/torn-vote`.
#
# The first `console` block under "## Test" in a report's README.md has the command, which runs in the
# report's folder, and then lines that its output must contain.
set -euo pipefail
shopt -s nullglob
adapters=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
seconds=${REPORT_TIMEOUT_SECONDS:-600}

test_block() {
  awk '{ sub(/\r$/, "") }
    inside && /^```/ { exit }
    inside && NF { print }
    /^## / { wanted = $0 == "## Test" }
    wanted && /^```console/ { inside = 1 }' "$1"
}

# Like `timeout`, which a Mac lacks: ends a command and its children after some seconds, with status 124.
within() {
  local command watcher status=0
  set -m # Each job gets its own process group.
  "${@:2}" &
  command=$!
  (sleep "$1" && kill -TERM -- "-$command") >/dev/null 2>&1 &
  watcher=$!
  set +m
  trap 'kill -TERM -- "-$command" "-$watcher" 2>/dev/null' INT TERM
  wait "$command" 2>/dev/null || status=$?
  kill -TERM -- "-$watcher" 2>/dev/null || true
  ((status != 143)) || status=124
  return "$status"
}

# Prints nothing if the test fails as expected, and otherwise what happened instead.
check() {
  local lines=() output status=0 line
  while IFS= read -r line; do lines+=("$line"); done < <(test_block "$1/README.md")
  if ((${#lines[@]} < 2)) || [[ ${lines[0]} != '$ '* ]]; then
    echo 'README.md needs a console block under "## Test", with "$ COMMAND" and the message of the failure'
    return
  fi
  output=$(cd "$1" && within "$seconds" bash -c "${lines[0]#'$ '}" 2>&1 </dev/null) || status=$?
  case $status in
    0) echo 'the test passes, so the bug seems fixed; update or remove the report' ;;
    124) printf 'the test did not end within %s s\n%s\n' "$seconds" "$output" ;;
    *)
      for line in "${lines[@]:1}"; do
        [[ $output != *"$line"* ]] || continue
        printf 'the test failed, but without the message: %s\n%s\n' "$line" "$output"
        return
      done
      ;;
  esac
}

readmes=()
(($# > 0)) || readmes=("$adapters"/*/reports/*/README.md)
for name; do
  found=("$adapters/$name"/reports/*/README.md)
  for folder in "$adapters/$name" "$name"; do
    [[ ${#found[@]} -gt 0 || $folder != */reports/* || ! -f $folder/README.md ]] || found=("$folder/README.md")
  done
  if ((${#found[@]} == 0)); then
    echo "there is no report in $name; name an adapter such as etcd, or a folder in its reports/" >&2
    exit 2
  fi
  readmes+=("${found[@]}")
done

status=0
for readme in "${readmes[@]}"; do
  folder=${readme%/README.md} began=$SECONDS
  problem=$(check "$folder")
  if [[ -z $problem ]]; then
    echo "✓ ${folder#"$adapters/"} fails as reported ($((SECONDS - began)) s)"
  else
    echo "✗ ${folder#"$adapters/"}: $problem"
    status=1
  fi
done
exit "$status"
