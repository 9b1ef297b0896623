#!/usr/bin/env bash
# Prints the path of the `java` of a JDK 25, or fails if it finds none.
set -euo pipefail
shopt -s nullglob
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

for java in ${JAVA25_HOME:+"$JAVA25_HOME/bin/java"} ${JAVA_HOME:+"$JAVA_HOME/bin/java"} "$(command -v java || true)" \
  /usr/lib/jvm/*25*/bin/java /Library/Java/JavaVirtualMachines/*25*/Contents/Home/bin/java \
  /opt/homebrew/opt/openjdk*/bin/java ~/.sdkman/candidates/java/25*/bin/java "$root/.whitewater/jdk25/bin/java"; do
  if [[ -x $java && $("$java" -version 2>&1) =~ version\ \"25[.\"] ]]; then
    # A link such as /usr/bin/java may lead to another JDK tomorrow.
    "$java" -XshowSettings:properties -version 2>&1 | sed -n 's|^ *java\.home = \(.*\)|\1/bin/java|p'
    exit
  fi
done
exit 1
