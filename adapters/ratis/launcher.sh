# shellcheck shell=sh disable=SC2154
# build.sh puts the path of a JDK 25 before this script and the jar after it, so that the adapter is one file.
[ -x "$java" ] || { echo "The JDK 25 at $java is gone: type \`npm run adapters\` to find another." >&2 && exit 2; }
exec "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xmn32m -Xms64m \
  --sun-misc-unsafe-memory-access=allow -jar "$0" "$@"
