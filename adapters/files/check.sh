#!/usr/bin/env bash
# Shows that the Go and Java kits find a missing sync, and blame no correct library. Each has its example
# Raft on a store that can leave out one step. For Java, first type `mvn -f adapters/java -P threads package`.
# Name `go` or `java` to check only that kit.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# expect STATUS PATTERN ARGUMENT…
expect() {
  local status=0
  node bin/whitewater.js "${@:3}" >"$scratch/said" 2>&1 || status=$?
  ((status != $1)) || ! grep -qE "$2" "$scratch/said" || return 0
  cat "$scratch/said"
  printf 'expected exit status %s and "%s" from: whitewater %s\n' "$1" "$2" "${*:3}" >&2
  return 1
}

check() {
  local adapter=$1 run=(run --no-cause --adapter)
  expect 0 'a planted fault' check-adapter "$adapter nothing"
  expect 0 '^3 passed' "${run[@]}" "$adapter nothing" adapters/files
  expect 0 ' passed' fuzz --runs 10 --seed 1 --jobs 1 --fresh --out "$scratch/out" --adapter "$adapter nothing"
  expect 1 'not synced yet: the data of log' "${run[@]}" "$adapter log-sync" adapters/files/entry.raft
  expect 1 '^✗ Two leaders in one term' "${run[@]}" "$adapter folder-sync" adapters/files/vote.raft
  expect 1 ' 1 violated' "${run[@]}" "$adapter file-sync" adapters/files/vote.raft
  expect 1 ' 1 violated' "${run[@]}" "$adapter tail-check" adapters/files/tail.raft
  expect 0 '^not checked: durability' "${run[@]}" "$adapter log-sync unseen" adapters/files
}

# A kit that cannot see syncs must ask the adapter to declare `unseenSyncs`, and must then accept
# it.
check_without_hooks() {
  expect 2 '[uU]nseenSyncs' run --no-cause adapters/files/entry.raft --adapter "$1 nothing"
  expect 0 '^not checked: durability' run adapters/files/entry.raft --adapter "$1 nothing unseen"
}

(($# > 0)) || set -- go java
if [[ $* == *go* ]]; then
  go run -C adapters/go -trimpath ./goroutines/simgo build -trimpath -o "$scratch/go" ./test/files
  check "$scratch/go blocking"
  check "$scratch/go goroutines"
  go build -C adapters/go -trimpath -o "$scratch/go" ./test/files
  check_without_hooks "$scratch/go blocking"
fi
if [[ $* == *java* ]]; then
  cp adapters/java/target/adapter.jar "$scratch"
  jar --update --file "$scratch/adapter.jar" --main-class raft.WithFiles -C adapters/java/target/test-classes raft
  check "java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar $scratch/adapter.jar"
  check_without_hooks "java -cp $scratch/adapter.jar raft.WithFiles"
fi
