#!/usr/bin/env bash
# Builds the adapters into adapters/bin, and says which it leaves out because a tool is missing or too
# old. A failed build ends it with 1, but only after the other builds. With `--all`, both stop it at once.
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

# has_go ADAPTERS. From 1.21 on, Go itself gets the version that a module asks for.
has_go() {
  local from='https://go.dev/dl, 1.27 or newer' old='go(1\.(1?[0-9]|20))[^0-9]'
  has go "$from" "$1" || return 1
  [[ $(go version) =~ $old ]] || return 0
  echo "left out: $1, because Go ${BASH_REMATCH[1]} is too old ($from)" >&2
  [[ $all != --all ]] || exit 1
  return 1
}

build_go() {
  has_go "etcd's raft and hashicorp/raft" || return 0
  go build -C etcd -trimpath -o ../bin/etcd-3.7.0
  for version in 3.5.4 3.6.0; do
    go build -C etcd -trimpath -modfile "$version.mod" -tags "v$version" -o "../bin/etcd-$version"
  done
  # A Go that the kit does not know must not stop the other adapters.
  go run -C hashicorp -trimpath whitewater/goroutines/simgo build -trimpath -o ../bin/hashicorp-1.8.0 ||
    { echo 'left out: hashicorp/raft' >&2 && [[ $all != --all ]]; }
}

build_rust() {
  has cargo 'https://rustup.rs, 1.100 or newer' 'raft-rs and openraft' || return 0
  # RUSTFLAGS would replace the flag in .cargo/config.toml.
  env -u RUSTFLAGS cargo build --quiet --release --locked --target-dir target
  cp target/release/raft-rs-adapter bin/raft-rs-0.7.0
  cp target/release/openraft-0-9-adapter bin/openraft-0.9.26
  cp target/release/openraft-0-10-adapter bin/openraft-0.10.0-alpha.37
}

build_java() {
  has javac 'https://adoptium.net, JDK 25 or newer' 'the Java libraries' || return 0
  has mvn 'https://maven.apache.org, 3.10 or newer' 'the Java libraries' || return 0
  for name in microraft-0.9 kraft-4.4.0 jraft-1.4.1 ratis-3.2.2; do
    MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" mvn -q -B -f "${name%-*}" -Dmaven.test.skip package
    cat "${name%-*}/launcher.sh" "${name%-*}/target/adapter.jar" >"bin/$name"
    chmod +x "bin/$name"
  done
  # The archive remembers the path of the jar, so it must not be relative.
  KRAFT_ARCHIVE=ArchiveClassesAtExit "$PWD/bin/kraft-4.4.0" <kraft/warm-up.jsonl >/dev/null ||
    echo 'KRaft starts slowly, because this JDK cannot archive its classes' >&2
}

build_javascript() {
  has node 'https://nodejs.org, 26 or newer' coaty || return 0
  npm ci --prefix coaty --ignore-scripts --omit=peer --no-audit --no-fund --loglevel=error
  ln -sf ../coaty/main.mjs bin/coaty-1.0.0
}

build_python() {
  has python3 'https://www.python.org, 3.15 or newer' PySyncObj || return 0
  has pip3 'https://pip.pypa.io' PySyncObj || return 0
  if [[ ! pysyncobj/target -nt pysyncobj/requirements.txt ]]; then
    rm -rf pysyncobj/target
    PIP_ROOT_USER_ACTION=ignore pip3 install --quiet --disable-pip-version-check --require-hashes \
      --target pysyncobj/target -r pysyncobj/requirements.txt
  fi
  cp pysyncobj/launcher.sh bin/pysyncobj-0.3.17
}

build_c() {
  has "${CC:-cc}" 'apt install gcc' libraft || return 0
  has cmake 'apt install cmake' libraft || return 0
  has make 'apt install make' libraft || return 0
  has_header jansson.h libjansson-dev || return 0
  has_header raft.h libraft-dev || return 0
  # Not in the repository, where the linters would take CMake's `*.ts` files for TypeScript.
  scratch=$(mktemp -d)
  cmake -S libraft -B "$scratch" -DCMAKE_RUNTIME_OUTPUT_DIRECTORY="$PWD/bin" >/dev/null
  cmake --build "$scratch" >/dev/null
  rm -rf "$scratch"
}

failed=0
# Bash ignores -e in a command whose status is tested, so the status is read afterwards.
set +e
for language in go rust java javascript python c; do
  (
    set -e
    "build_$language"
  )
  status=$?
  ((status != 0)) || continue
  [[ $all != --all ]] || exit "$status"
  echo "failed: the adapters in $language; the lines above say why" >&2
  failed=1
done
printf 'adapters/bin has:'
for program in bin/*; do [[ ! -e $program ]] || printf ' %s' "${program#bin/}"; done
echo
((failed == 0))
