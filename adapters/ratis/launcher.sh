#!/bin/sh
# build.sh appends the jar to this script, so that the adapter is one file.
exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xmn32m -Xms64m \
  --sun-misc-unsafe-memory-access=allow -jar "$0" "$@"
