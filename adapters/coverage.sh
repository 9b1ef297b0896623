#!/usr/bin/env bash
# Prints which share of the statements of etcd's raft 3.7.0 the suite and a default fuzz session reach.
# Arguments go to `whitewater fuzz`.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
out=$PWD/.whitewater/etcd-coverage
rm -rf "$out"
mkdir -p "$out/counters"

go build -C adapters/etcd -cover -coverpkg=.,go.etcd.io/raft/v3/... -o "$out/adapter"
options=(--adapter "'$out/adapter'" --known adapters/known/etcd-3.7.0.json --no-cause --json)
export GOCOVERDIR=$out/counters
status=0
node bin/whitewater.js suite "${options[@]}" >"$out/suite.jsonl" || status=$?
node bin/whitewater.js fuzz "${options[@]}" --edition 0.8 --no-shrink --out "$out/bugs" "$@" >"$out/fuzz.jsonl" || status=$?
((status == 0)) || echo "a test failed; see suite.jsonl and fuzz.jsonl in $out" >&2

# Each line of the profile is FILE:PLACE STATEMENTS COUNT.
go tool covdata textfmt -i "$out/counters" -pkg go.etcd.io/raft/v3/... -o "$out/profile.txt"
awk -F '[: ]' 'NR > 1 { all[$1] += $3; if ($4 > 0) reached[$1] += $3 }
  END { for (f in all) if (all[f] > 0) printf "%5.1f%%  %4d of %4d  %s\n", 100 * reached[f] / all[f], reached[f], all[f], f }' \
  "$out/profile.txt" | sort -k 5
echo "To see the lines: go tool -C adapters/etcd cover -html $out/profile.txt"
exit "$status"
