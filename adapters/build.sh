#!/usr/bin/env bash
# Builds the adapters into adapters/bin, and says which it leaves out because a tool is missing. With
# `--all`, it stops there instead.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
all=${1:-}
mkdir -p bin

# has TOOL WHERE-TO-GET-IT ADAPTERS
has() {
  command -v "$1" >/dev/null && return
  echo "left out: $3, because \`$1\` is missing ($2)" >&2
  [[ $all != --all ]] || exit 1
  return 1
}

# has_header HEADER PACKAGE
has_header() {
  "${CC:-cc}" -E -include "$1" - </dev/null &>/dev/null && return
  echo "left out: libraft, because \`$1\` is missing (apt install $2)" >&2
  [[ $all != --all ]] || exit 1
  return 1
}

if has go 'https://go.dev/dl, 1.26 or 1.27' "etcd's raft and hashicorp/raft"; then
  go build -C etcd -trimpath -o ../bin/etcd-3.7.0
  for version in 3.5.4 3.6.0; do
    go build -C etcd -trimpath -modfile "$version.mod" -tags "v$version" -o "../bin/etcd-$version"
  done
  # A Go that the kit does not know must not stop the other adapters.
  go run -C hashicorp -trimpath whitewater/goroutines/simgo build -trimpath -o ../bin/hashicorp-1.8.0 ||
    { echo 'left out: hashicorp/raft' >&2 && [[ $all != --all ]]; }
fi
if has cargo 'https://rustup.rs, 1.95 or newer' 'raft-rs and openraft'; then
  # RUSTFLAGS would replace the flag in .cargo/config.toml.
  env -u RUSTFLAGS cargo build --quiet --release --locked --target-dir target
  cp target/release/raft-rs-adapter bin/raft-rs-0.7.0
  cp target/release/openraft-0-9-adapter bin/openraft-0.9.26
  cp target/release/openraft-0-10-adapter bin/openraft-0.10.0-alpha.37
fi
if has javac 'https://adoptium.net, JDK 17 or newer' 'the Java libraries' &&
  has mvn 'https://maven.apache.org, 3.8 or newer' 'the Java libraries'; then
  threaded='jraft-1.4.1 ratis-3.2.2'
  if ! java25=$(./jdk25.sh); then
    echo 'left out: SOFAJRaft and Ratis, because no JDK 25 was found (https://adoptium.net; name its folder in JAVA25_HOME)' >&2
    [[ $all != --all ]] || exit 1
    threaded=
  fi
  for name in microraft-0.9 kraft-4.4.0 $threaded; do
    MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" mvn -q -B -f "${name%-*}" -Dmaven.test.skip package
    {
      [[ $threaded != *$name* ]] || printf '#!/bin/sh\njava=%q\n' "$java25"
      cat "${name%-*}/launcher.sh" "${name%-*}/target/adapter.jar"
    } >"bin/$name"
    chmod +x "bin/$name"
  done
  # The archive remembers the path of the jar, so it must not be relative.
  KRAFT_ARCHIVE=ArchiveClassesAtExit "$PWD/bin/kraft-4.4.0" <kraft/warm-up.jsonl >/dev/null ||
    echo 'KRaft starts slowly, because this JDK cannot archive its classes' >&2
fi
if has node 'https://nodejs.org, 20.19 or newer' coaty; then
  npm ci --prefix coaty --ignore-scripts --omit=peer --no-audit --no-fund --loglevel=error
  ln -sf ../coaty/main.mjs bin/coaty-1.0.0
fi
if has python3 'https://www.python.org, 3.9 or newer' PySyncObj &&
  has pip3 'https://pip.pypa.io' PySyncObj; then
  if [[ ! pysyncobj/target -nt pysyncobj/requirements.txt ]]; then
    rm -rf pysyncobj/target
    PIP_ROOT_USER_ACTION=ignore pip3 install --quiet --disable-pip-version-check --require-hashes \
      --target pysyncobj/target -r pysyncobj/requirements.txt
  fi
  cp pysyncobj/launcher.sh bin/pysyncobj-0.3.17
fi
if has "${CC:-cc}" 'apt install gcc' libraft && has cmake 'apt install cmake' libraft &&
  has make 'apt install make' libraft && has_header jansson.h libjansson-dev &&
  has_header raft.h libraft-dev; then
  # Not in the repository, where the linters would take CMake's `*.ts` files for TypeScript.
  scratch=$(mktemp -d)
  cmake -S libraft -B "$scratch" -DCMAKE_RUNTIME_OUTPUT_DIRECTORY="$PWD/bin" >/dev/null
  cmake --build "$scratch" >/dev/null
  rm -rf "$scratch"
fi
printf 'adapters/bin has:'
for program in bin/*; do [[ ! -e $program ]] || printf ' %s' "${program#bin/}"; done
echo
