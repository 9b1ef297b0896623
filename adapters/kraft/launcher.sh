#!/bin/sh
# build.sh appends the jar to this script, so that the adapter is one file. It also archives the
# classes that warm-up.jsonl loads. Without that archive, the adapter only starts more slowly.
exec java -ea -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xmn32m -Xlog:disable \
  --sun-misc-unsafe-memory-access=allow \
  "-XX:${KRAFT_ARCHIVE:-SharedArchiveFile}=${0%/*}/../kraft/target/adapter.jsa" -jar "$0" "$@"
