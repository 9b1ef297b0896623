#!/usr/bin/env bash
# Runs the steps of the GitHub action on an empty project, with an adapter that was just built. The
# scenarios may fail, but there must be a summary that fits on a page.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
project=$(mktemp -d)
trap 'rm -rf "$project"' EXIT
cd "$project"
status=0
GITHUB_STEP_SUMMARY=summary.md "$root/integrations/github/test-adapter.sh" ./adapter 1 \
  "cp '$root/adapters/bin/etcd-3.7.0' adapter" >/dev/null || status=$?
cat summary.md
((status == 0)) || ls whitewater-pages/*.html
unfolded=$(sed '/^<details>/,/^<\/details>/d' summary.md | grep -c .)
((status <= 1)) && ((unfolded <= 15)) && grep -q '[^ ]' summary.md
