#!/usr/bin/env bash
# Runs the formatters, linters and type checkers on the adapters, after build.sh. Name languages to
# check only those: `adapters/lint.sh go rust`. `shell` is for the scripts of the whole repository.
# `servers` is for the adapters of large servers, and runs only by name. ESLint and Prettier are part of `npm run lint`.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

# from_conda_forge PROGRAM VERSION. Installs the program once, and prints the folder that has its `bin`.
from_conda_forge() {
  local prefix=$PWD/../.whitewater/$1-$2
  [[ -x $prefix/bin/$1 ]] ||
    micromamba create --quiet --yes --prefix "$prefix" --channel conda-forge "$1=$2" >&2 || return
  echo "$prefix"
}

lint_go() {
  local unformatted
  unformatted=$(gofmt -l . ../tools ../examples ../fixtures/go-machines)
  if [[ -n $unformatted ]]; then
    printf 'not formatted; in adapters/, type: gofmt -w %s\n' "${unformatted//$'\n'/ }" >&2
    return 1
  fi
  go vet -C go -trimpath ./...
  go run -C go -trimpath ./goroutines/simgo vet -trimpath ./goroutines/... ./sockets ./server ./folder ./course/...
  go vet -C hashicorp -trimpath ./...
  # As in a user's project, these get the kit through a workspace. Under the name go.work, Go would find it by itself.
  local users=(go/onraft ../examples/go-application ../fixtures/go-machines) workspace=$PWD/../.whitewater/onraft.work
  mkdir -p "${workspace%/*}"
  rm -f "$workspace"
  GOWORK=$workspace go work init "$PWD/go" "${users[@]/#/$PWD/}"
  for module in "${users[@]}"; do
    GOWORK=$workspace go run -C "$module" -trimpath whitewater/goroutines/simgo vet -trimpath ./...
  done
  go vet -C etcd -trimpath ./...
  for module in {etcd/reports/*,hashicorp/reports}/go.mod; do
    go vet -C "${module%/go.mod}" -trimpath ./...
  done
  for version in 3.5.4 3.6.0; do
    go vet -C etcd -trimpath -modfile "$version.mod" -tags "v$version" .
  done
  with_staticcheck {go,etcd,hashicorp,etcd/reports/*,hashicorp/reports,../tools/bench/peers/etcd}/go.mod etcd/{3.5.4,3.6.0}.mod
  GOWORK=$workspace with_staticcheck "${users[@]/%//go.mod}"
}

# The linters analyse all of a server's packages first, which takes minutes.
lint_servers() {
  local module modules
  mapfile -t modules < <(find etcd-server jetstream -name '*.mod')
  for module in {etcd-server,jetstream}; do
    go run -C "$module" -trimpath whitewater/goroutines/simgo vet -trimpath .
  done
  with_staticcheck "${modules[@]}"
}

# with_staticcheck MODULE-FILE…. A file VERSION.mod stands for an older release, with the build tag vVERSION.
# Staticcheck ignores the overlay of simgo, so it gets a GOROOT of simgo's edits and of links to all other files.
# All modules use it, so that the standard library is analysed once.
with_staticcheck() {
  local release=v0.8.2 module folder version
  local tools=$PWD/../.whitewater/staticcheck-$release
  [[ -x $tools/bin/staticcheck ]] || GOBIN=$tools/bin go install -trimpath "honnef.co/go/tools/cmd/staticcheck@$release"
  rm -rf "$tools/root"
  go run -C go -trimpath ./goroutines/simgo edits "$tools/root"
  cp -RLsn "$(go env GOROOT)"/{src,pkg,lib,VERSION,go.env} "$tools/root"
  cp -R go "$tools/root"
  local check=(GOROOT="$tools/root" GOFLAGS=-trimpath "$tools/bin/staticcheck")
  for module; do
    folder=${module%/*} version=$(basename "$module" .mod)
    if [[ $version == go ]]; then
      env -C "$folder" "${check[@]}" -tags simgo ./...
    else
      # Staticcheck cannot take `-modfile`, so an older release gets a copy.
      cp -R "$folder" "$tools/root"
      cp "$module" "$tools/root/$folder/go.mod"
      cp "$folder/$version.sum" "$tools/root/$folder/go.sum"
      env -C "$tools/root/$folder" "${check[@]}" -tags "simgo,v$version" .
    fi
  done
  rm -r "$tools/root"
}

lint_shell() {
  local tools scripts
  tools=$(from_conda_forge shellcheck 0.11.0)
  mapfile -t scripts < <(git -C .. ls-files --cached --others --exclude-standard '*.sh')
  env -C .. "$tools/bin/shellcheck" .ci/run "${scripts[@]}"
}

lint_rust() {
  for workspace in . rust; do
    cargo fmt --check --all --manifest-path "$workspace/Cargo.toml"
    # In the folder and the profile of the build, so that its macros and build scripts are reused.
    cargo clippy --quiet --release --locked --workspace --all-targets --all-features \
      --target-dir target --manifest-path "$workspace/Cargo.toml" -- --deny warnings
  done
}

lint_java() {
  local tools=$PWD/../.whitewater/java config=java/src/test/lint quick=-XX:TieredStopAtLevel=1 files name
  mapfile -t files < <(find java jraft kraft microraft ratis -name '*.java' -not -path '*/target/*' -not -name Protocol.java)
  if [[ ! $tools -nt $config/pom.xml ]]; then
    rm -rf "$tools"
    mvn -q -B -f $config org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
      -DoutputDirectory="$tools"
  fi
  if ! java $quick -jar "$tools"/google-java-format-*.jar --dry-run --set-exit-if-changed "${files[@]}"; then
    echo 'not formatted; in adapters/, type: java -jar ../.whitewater/java/google-java-format-*.jar -i FILE' >&2
    return 1
  fi
  java $quick -cp "$tools/*" com.puppycrawl.tools.checkstyle.Main -c $config/checkstyle.xml "${files[@]}"
  # Separate calls, because each adapter has a package `adapter`.
  local javac=(javac "-J$quick" -Xlint:all -Werror -proc:none -encoding UTF-8 -d "$tools/classes")
  local tests
  tests=$(printf '%s:' "$tools"/{asm,junit,opentest4j,apiguardian,microraft-store}*.jar)
  mapfile -t files < <(find java microraft -name '*.java' -not -path '*/target/*')
  "${javac[@]}" -cp "${tests}microraft/target/adapter.jar" "${files[@]}"
  for name in jraft kraft ratis; do
    mapfile -t files < <(find $name -name '*.java' -not -path '*/target/*')
    "${javac[@]}" -cp "$tests$name/target/adapter.jar" "${files[@]}"
  done
}

lint_python() {
  local tools=../.whitewater/python
  [[ -x $tools/bin/pip ]] || python3 -m venv "$tools"
  "$tools/bin/pip" install --quiet --disable-pip-version-check -r python/lint-requirements.txt
  "$tools/bin/ruff" format --check --no-cache python pysyncobj
  "$tools/bin/ruff" check --no-cache python pysyncobj
  MYPYPATH=python "$tools/bin/mypy" --strict --explicit-package-bases --cache-dir "$tools/cache" python
  "$tools/bin/mypy" --config-file pysyncobj/mypy.ini --cache-dir "$tools/cache" pysyncobj/*.py pysyncobj/reports/*.py pysyncobj/reports/*/*.py
}

lint_c() {
  local sources others file standard
  mapfile -t sources < <(find c libraft/{src,reports} -name '*.c' -not -path '*/build/*')
  mapfile -t others < <(find c libraft/{src,reports} \( -name '*.h' -o -name '*.cpp' \) -not -path '*/build/*')
  if ! clang-format-22 --dry-run --Werror "${sources[@]}" "${others[@]}"; then
    echo 'not formatted; in adapters/, type: clang-format-22 -i FILE' >&2
    return 1
  fi
  # Not every GCC has backtrace.h, so the system's comes last.
  local folder headers=()
  for folder in "$(gcc -print-file-name=include)" /usr/lib/gcc/*/*/include; do headers+=(-idirafter "$folder"); done
  # Callbacks ignore parameters, and a field that is left out is 0 on purpose.
  local flags=(-D_GNU_SOURCE -Ic/kit "${headers[@]}" -Werror -Wall -Wextra
    -Wshadow -Wconversion -Wno-unused-parameter -Wno-missing-field-initializers
    '-DLIBRARY_VERSION="0"' '-DADAPTER_FOLDER="src"')
  gcc -std=gnu23 -fsyntax-only "${flags[@]}" "${sources[@]}"
  g++ -std=gnu++23 -fsyntax-only "${flags[@]}" -x c++ c/{kit,src}/*.c c/tests/*.cpp
  # One file at a time, because the check of va_list raises false alarms in all but the first.
  # That check does not know the builtin behind C23's va_start, so it gets the older one.
  for file in "${sources[@]}" c/tests/*.cpp; do
    [[ $file == *.c ]] && standard=gnu23 || standard=gnu++23
    clang-tidy-22 --quiet "$file" -- "-std=$standard" "${flags[@]}" -fno-caret-diagnostics \
      -D__builtin_c23_va_start=__builtin_va_start -Xclang -analyzer-config -Xclang mode=shallow
  done
}

lint_javascript() {
  node ../node_modules/typescript/bin/tsc -p .
  node ../node_modules/typescript/bin/tsc -p javascript --noEmit --noCheck false --checkJs
  # The projects that `init` wrote before 1.0.0 compile the whole kit like this, also after `init --update`.
  node ../node_modules/typescript/bin/tsc --ignoreConfig --noEmit --strict --allowJs --checkJs --skipLibCheck \
    --target es2023 --lib es2023 --module nodenext --types node javascript/kit/server.mjs javascript/kit/server/*.mjs
}

(($# > 0)) || set -- shell go rust java python javascript c
for language; do
  if ! declare -F "lint_$language" >/dev/null; then
    echo "there is no language $language; name shell, go, rust, java, python, javascript, c or servers" >&2
    exit 2
  fi
  "lint_$language"
done
