#!/bin/sh
# build.sh appends the jar to this script, so that the adapter is one file.
exec java -ea -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xmn32m -jar "$0" "$@"
