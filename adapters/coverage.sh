#!/usr/bin/env bash
# Prints which share of a Go library's statements the suite and a default fuzz session reach.
# The first argument is `etcd` or `hashicorp`, and the others go to `whitewater fuzz`.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
library=${1:-}
case $library in
  etcd) id=etcd-3.7.0 packages=go.etcd.io/raft/v3/... build=(build) ;;
  hashicorp) id=hashicorp-1.8.0 packages=github.com/hashicorp/raft build=(run -trimpath whitewater/goroutines/simgo build) ;;
  *) echo 'type adapters/coverage.sh etcd, or adapters/coverage.sh hashicorp' >&2 && exit 2 ;;
esac
shift
out=$PWD/.whitewater/$library-coverage
rm -rf "$out"
mkdir -p "$out/counters"

go -C "adapters/$library" "${build[@]}" -trimpath -cover -coverpkg=".,$packages" -o "$out/adapter"
options=(--adapter "'$out/adapter'" --known "adapters/known/$id.json" --no-cause --json)
export GOCOVERDIR=$out/counters
status=0
node bin/whitewater.js suite "${options[@]}" >"$out/suite.jsonl" || status=$?
node bin/whitewater.js fuzz "${options[@]}" --no-shrink --out "$out/bugs" "$@" >"$out/fuzz.jsonl" || status=$?
((status == 0)) || echo "a test failed; see suite.jsonl and fuzz.jsonl in $out" >&2

# Each line of the profile is FILE:PLACE STATEMENTS COUNT.
go tool covdata textfmt -i "$out/counters" -pkg "$packages" -o "$out/profile.txt"
awk -F '[: ]' 'NR > 1 { all[$1] += $3; if ($4 > 0) reached[$1] += $3 }
  END { for (f in all) if (all[f] > 0) printf "%5.1f%%  %4d of %4d  %s\n", 100 * reached[f] / all[f], reached[f], all[f], f }' \
  "$out/profile.txt" | sort -k 5
echo "To see the lines: go tool -C adapters/$library cover -html $out/profile.txt"
exit "$status"
