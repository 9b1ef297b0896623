#!/usr/bin/env bash
# `npm run adapters`. See `usage`.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

programs=(coaty-1.0.0 etcd-{3.5.4,3.6.0,3.7.0} hashicorp-1.8.0 jraft-1.4.1 kraft-4.4.0 libraft-0.15.0 microraft-0.9
  openraft-{0.9.26,0.10.0-alpha.37} pysyncobj-0.3.17 raft-rs-0.7.0 ratis-3.2.2)
# Whole servers take minutes to build, so they are built only by name.
servers=(etcd-server-{3.5.2,3.7.5} jetstream-{2.12.1,2.15.4})

usage() {
  cat <<'END'
Usage: npm run adapters -- [--all] [NAME…]

Builds the included adapters into adapters/bin. Without a name, it builds each adapter whose tools
you have, and says which it leaves out. A failed build ends it with status 1, after the other builds.

  NAME        build only this adapter, or without a version all adapters of this library;
              a missing tool is then an error
  --all       stop at the first missing tool or failed build
  -h, --help  print this help

END
  printf '%s\n' 'Servers, which are built only by name:' "${servers[@]/#/  }" '' 'Adapters:' "${programs[@]/#/  }"
}

# Whether a missing tool or a failed build stops the script.
strict=false
chosen=
for word; do
  [[ $word != -h && $word != --help ]] || { usage && exit; }
done
for word; do
  strict=true
  [[ $word != --all ]] || continue
  before=$chosen
  for program in "${programs[@]}" "${servers[@]}"; do
    [[ $word != "$program" && $word != "${program%%-[0-9]*}" ]] || chosen+=" $program"
  done
  [[ $chosen == "$before" ]] || continue
  [[ $word == -* ]] && kind=option || kind=adapter
  echo "whitewater: \`npm run adapters\` has no $kind \`$word\`" >&2
  echo "hint: to list its options and adapters, type npm run adapters -- --help" >&2
  exit 2
done
: "${chosen:= ${programs[*]}}"
mkdir -p bin

# wants NAME… Whether one of these adapters is chosen, or one of these libraries' adapters.
wants() {
  local name
  for name; do
    [[ "$chosen " != *" $name"[\ -]* ]] || return 0
  done
  return 1
}

# has TOOL WHERE-TO-GET-IT ADAPTERS
has() {
  command -v "$1" >/dev/null && return
  echo "left out: $3, because \`$1\` is missing ($2)" >&2
  ! $strict || exit 1
  return 1
}

# has_header HEADER PACKAGE
has_header() {
  "${CC:-cc}" -E -include "$1" - </dev/null &>/dev/null && return
  echo "left out: libraft, because \`$1\` is missing (apt install $2)" >&2
  ! $strict || exit 1
  return 1
}

# has_go ADAPTERS. From 1.21 on, Go itself gets the version that a module asks for.
has_go() {
  local from='https://go.dev/dl, 1.27 or newer' old='go(1\.(1?[0-9]|20))[^0-9]'
  has go "$from" "$1" || return 1
  [[ $(go version) =~ $old ]] || return 0
  echo "left out: $1, because Go ${BASH_REMATCH[1]} is too old ($from)" >&2
  ! $strict || exit 1
  return 1
}

build_go() {
  wants etcd hashicorp && has_go "etcd's raft and hashicorp/raft" || return 0
  ! wants etcd-3.7.0 || go build -C etcd -trimpath -o ../bin/etcd-3.7.0
  for version in 3.5.4 3.6.0; do
    wants "etcd-$version" || continue
    go build -C etcd -trimpath -modfile "$version.mod" -tags "v$version" -o "../bin/etcd-$version"
  done
  wants hashicorp || return 0
  # A Go that the kit does not know must not stop the other adapters.
  go run -C hashicorp -trimpath whitewater/goroutines/simgo build -trimpath -o ../bin/hashicorp-1.8.0 ||
    { echo 'left out: hashicorp/raft' >&2 && ! $strict; }
}

# build_server FOLDER VERSION [older]. An older release has a module file and a build tag of its own.
build_server() {
  wants "$1-$2" || return 0
  local release=()
  (($# == 2)) || release=(-modfile "$2.mod" -tags "simgo,v$2")
  go run -C "$1" -trimpath whitewater/goroutines/simgo build -trimpath ${release[@]+"${release[@]}"} -o "../bin/$1-$2"
}

build_servers() {
  wants etcd-server jetstream && has_go 'the etcd server and JetStream' || return 0
  build_server etcd-server 3.7.5
  build_server etcd-server 3.5.2 older
  build_server jetstream 2.15.4
  build_server jetstream 2.12.1 older
}

build_rust() {
  wants raft-rs openraft && has cargo 'https://rustup.rs, 1.100 or newer' 'raft-rs and openraft' || return 0
  local pair pairs=() packages=()
  for pair in raft-rs-0.7.0:raft-rs openraft-0.9.26:openraft-0-9 openraft-0.10.0-alpha.37:openraft-0-10; do
    wants "${pair%:*}" || continue
    pairs+=("$pair")
    packages+=(-p "${pair#*:}-adapter")
  done
  # RUSTFLAGS would replace the flag in .cargo/config.toml.
  env -u RUSTFLAGS cargo build --quiet --release --locked --target-dir target "${packages[@]}"
  for pair in "${pairs[@]}"; do cp "target/release/${pair#*:}-adapter" "bin/${pair%:*}"; done
}

build_java() {
  wants microraft kraft jraft ratis || return 0
  has javac 'https://adoptium.net, JDK 25 or newer' 'the Java libraries' || return 0
  has mvn 'https://maven.apache.org, 3.10 or newer' 'the Java libraries' || return 0
  for name in microraft-0.9 kraft-4.4.0 jraft-1.4.1 ratis-3.2.2; do
    wants "$name" || continue
    MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" mvn -q -B -f "${name%-*}" -Dmaven.test.skip package
    cat "${name%-*}/launcher.sh" "${name%-*}/target/adapter.jar" >"bin/$name"
    chmod +x "bin/$name"
  done
  wants kraft || return 0
  # The archive remembers the path of the jar, so it must not be relative.
  KRAFT_ARCHIVE=ArchiveClassesAtExit "$PWD/bin/kraft-4.4.0" <kraft/warm-up.jsonl >/dev/null ||
    echo 'KRaft starts slowly, because this JDK cannot archive its classes' >&2
}

build_javascript() {
  wants coaty && has node 'https://nodejs.org, 26 or newer' coaty || return 0
  npm ci --prefix coaty --ignore-scripts --omit=peer --no-audit --no-fund --loglevel=error
  ln -sf ../coaty/main.mjs bin/coaty-1.0.0
}

build_python() {
  wants pysyncobj && has python3 'https://www.python.org, 3.15 or newer' PySyncObj || return 0
  has pip3 'https://pip.pypa.io' PySyncObj || return 0
  if [[ ! pysyncobj/target -nt pysyncobj/requirements.txt ]]; then
    rm -rf pysyncobj/target
    PIP_ROOT_USER_ACTION=ignore pip3 install --quiet --disable-pip-version-check --require-hashes \
      --target pysyncobj/target -r pysyncobj/requirements.txt
  fi
  cp pysyncobj/launcher.sh bin/pysyncobj-0.3.17
}

build_c() {
  wants libraft && has "${CC:-cc}" 'apt install gcc' libraft || return 0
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
for language in go servers rust java javascript python c; do
  (
    set -e
    "build_$language"
  )
  status=$?
  ((status != 0)) || continue
  ! $strict || exit "$status"
  echo "failed: the adapters in $language; the lines above say why" >&2
  failed=1
done
printf 'adapters/bin has:'
for program in bin/*; do [[ ! -e $program ]] || printf ' %s' "${program#bin/}"; done
echo
((failed == 0))
