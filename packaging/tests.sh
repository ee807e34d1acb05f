# shellcheck shell=bash
# The commands test, lint and check-web-page. checkout.sh reads this file.

# The commits from which the upgrade tests start: node by node, with all nodes stopped, and to be refused.
last_release=343fd09a4a9e71841c99f0b30d0e112554d2981f
older_release=2583d08179a7264be8ccac24bb85365c67eeeb63
refused_release=9c8b045f1383325219fb9a9fb6dc4ab9d389aa30

conda_gradle='gradle-9.3.1-h707e725_0'
conda_gradle_sha256=b6a6e817bec22eef67e046b4b4f6cf023cabafd8b20a8872b6bcfe66967b3299

lint_programs='shellcheck shellcheck ShellCheck
shfmt shfmt shfmt'
default_test_programs="${runtime_programs:?}
${recommended_programs:?}
${image_programs:?}"
other_test_programs="${package_programs:?}
wg wireguard-tools wireguard-tools
wireguard-go wireguard-go wireguard-go
npm npm nodejs-npm
strace strace strace
restic restic restic
git git git
curl curl curl
dpkg-deb dpkg dpkg
wrk wrk wrk
chromium chromium chromium
systemd-nspawn systemd-container systemd-container
iptables-legacy iptables iptables-legacy
pgbouncer pgbouncer pgbouncer
pg_ctlcluster postgresql postgresql-server
tcpdump tcpdump tcpdump
dnsmasq dnsmasq-base dnsmasq
pebble pebble pebble
skopeo skopeo skopeo
bird bird2 bird
gobgpd gobgpd golang-github-osrg-gobgp
podman podman podman
zstd zstd zstd
prometheus prometheus golang-github-prometheus"

# shell_files: all shell scripts of the repository, with any file name.
shell_files() {
  grep -rlIE --exclude-dir={.git,.troupe,dist,target,node_modules} --exclude={'*.md','*.java'} \
    '^#!(/usr)?/bin/(env )?(ba)?sh|^# shellcheck shell=' "${root:?}"
}

lint_shell() {
  local files
  mapfile -t files < <(shell_files)
  shfmt -i 2 -ci -d "${files[@]}" || die "run shfmt -i 2 -ci -w FILE to format the scripts"
  (cd "$root" && shellcheck -x "${files[@]}")
}

# The web page: format, linter, types, tests, and whether the committed page is the result of its source.
check_web_page() {
  require 'npm npm nodejs-npm'
  cd "$root/api/web-page" || exit
  npm ci --silent --no-audit --no-fund
  NO_COLOR=1 exec npm run --silent check
}

# check_tests ARGUMENT…: sorts them into queue_options and maven_options, and sets test_needs to list, unit, default or all.
check_tests() {
  local name unit='' more='' list=''
  queue_options=() maven_options=()
  while [ $# -gt 0 ]; do
    case "$1" in --group | --changed | --turn | --minutes) set -- "$1=${2:-}" "${@:3}" ;; esac
    case "$1" in
      --*=) die "${1%=} needs a value" ;;
      --list) list=list ;;
      --unit) unit=unit ;;
      --group=default) ;;
      --group=*)
        for name in $(tr , ' ' <<<"${1#*=}"); do
          test_groups | grep -xF -e "$name" >/dev/null || die "there is no group $name, only: $(test_groups | xargs)"
        done
        more=all
        ;;
      --changed=*)
        git -C "$root" -c "safe.directory=$root" rev-parse -q --verify "${1#*=}^{commit}" >/dev/null || die "this checkout has no commit ${1#*=}"
        more=all
        ;;
      --turn=*[!0-9]* | --minutes=*[!0-9]*) die "${1%%=*} needs a number, not ${1#*=}" ;;
      --minutes=*) ;;
      --all | --turn=*) more=all ;;
      [[:upper:]]*) if [[ $1, =~ ^([^,#]*Test(#[^,]*)?,)+$ ]]; then unit=unit; else more=all; fi ;;
      *) maven_options+=("$1") ;;
    esac
    queue_options+=("$1")
    shift
  done
  test_needs=${list:-${more:-${unit:-default}}}
  case "$test_needs" in default | all) check_root "./troupe test" ;; esac
  check_checkout
}

test_groups() { sed -n 's/^\[\(.*\)\]$/\1/p' "$root/tools/test-queue/groups.txt"; }

# ITCollectors reads the JVMs of these versions too. conda-forge's builds serve where the distribution has none.
provide_older_jdks() {
  provide_older_jdk 17 openjdk-17.0.18-h1602c4f_18 d9a20918e34a68683f354119d2c7127f6ae51134e8de62f23461b590878bf377
  provide_older_jdk 21 openjdk-21.0.10-ha668962_0 87126a0022812fb81df02f6807a6c844bf43bffbf51a1320fbc41647cae0fcb2
}

run_tests() {
  if [ "$test_needs" = all ]; then
    require "$other_test_programs" install_without_services
    provide_older_jdks
  fi
  case "$test_needs" in
    list) maven_options+=(-pl tools/test-queue) ;;
    default | all)
      require "$default_test_programs" install_without_services
      provide_kubectl
      ensure_user
      ;;
  esac
  compile_tests "${maven_options[@]}"
  [ "$test_needs" = list ] || say "running the tests, after $SECONDS s of set-up and builds"
  unset TROUPE_BUILD
  cd "$root" && exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -cp tools/test-queue/target/classes dev.troupe.testqueue.Main "${queue_options[@]}"
}

# compile_tests [MAVEN-OPTIONS]: builds all modules with their tests, and writes their class paths.
compile_tests() {
  provide_maven
  [ "${TROUPE_BUILD:-}" != no ] || return 0
  say "compiling"
  [ "${test_needs:-}" = list ] || remove_jars
  maven -T 1C package dependency:build-classpath -DskipTests -Dmdep.outputFile=target/test-class-path "$@"
}

# run_lint [MODULE…]
run_lint() {
  local modules=("$@")
  [ $# -gt 0 ] || require "$lint_programs"
  compile_tests
  cd "$root" || exit
  if [ $# = 0 ]; then
    say "checking the scripts and the format"
    lint_shell
    maven -q spotless:check
    mapfile -t modules < <(sed -n 's|.*<module>\(.*\)</module>|\1|p' pom.xml)
  fi
  say "running Error Prone and NullAway"
  exec "$JAVA_HOME/bin/java" @tools/lint/jvm.options -cp "tools/lint/target/classes:$(<tools/lint/target/test-class-path)" \
    dev.troupe.lint.JavaLint "${modules[@]}"
}

build_last_release() { build_release last-release "$last_release"; }
build_older_release() { build_release older-release "$older_release"; }
build_refused_release() { build_release refused-release "$refused_release"; }

# build_release NAME COMMIT: builds a release once on each machine, and links it under the name that its upgrade test knows.
build_release() {
  local name=$1 commit=$2
  local home=/var/cache/troupe/releases/$commit
  if [ ! -f "$home/complete" ]; then
    git -C "$root" cat-file -e "$commit" ||
      die "an upgrade test starts from the commit $commit, but this checkout lacks it. Run git fetch --unshallow."
    say "building the release $commit, once on this machine"
    rm -rf "$home"
    mkdir -p "$home"
    git -C "$root" archive "$commit" | tar -x -C "$home"
    (cd "$home" && unset TROUPE_BUILD && mvn -B -q -T 1C package -Dmaven.test.skip=true -pl cli -am && ./troupe train && touch complete)
  fi
  ln -sfn "$home" "$root/multi-jvm-tests/target/$name"
}

# build_example_projects [NAME…]: downloads what the examples outside of the reactor need, so that their tests can run offline.
# They have a repository of their own, because the user's may contain an installed troupe-junit of the same version.
build_example_projects() {
  local work=$root/multi-jvm-tests/target/example-projects names=("$@") name pom
  provide_maven
  link_library "$work/repository"
  if [ $# = 0 ]; then
    for pom in "$root"/examples/*/pom.xml; do
      name=$(basename "$(dirname "$pom")")
      [ "$name" = known-bugs ] || grep -qF "<module>examples/$name</module>" "$root/pom.xml" || names+=("$name")
    done
  fi
  for name in "${names[@]}"; do
    pom=$root/examples/$name/pom.xml
    [ -f "$pom" ] || die "there is no example $name"
    ! cmp -s "$pom" "$work/$name.pom" || continue
    say "downloading the dependencies of examples/$name"
    rm -rf "$work/copy"
    cp -R "$root/examples/$name" "$work/copy"
    # Surefire and Quarkus resolve some artifacts only when tests begin. No test has this tag.
    mvn -B -q -f "$work/copy" -Dmaven.repo.local="$work/repository" -Dgroups=no-test test ||
      die "cannot build examples/$name"
    cp "$pom" "$work/$name.pom"
  done
}

# Does the same for the known bugs, whose repairs have versions of their own. One of them compiles the ledger's sources.
build_known_bugs() {
  local work=$root/multi-jvm-tests/target/example-projects profile
  provide_maven
  link_library "$work/repository"
  say "downloading the dependencies of examples/known-bugs"
  rm -rf "$work/bugs"
  mkdir "$work/bugs"
  cp -R "$root"/examples/{known-bugs,ledger} "$work/bugs"
  for profile in -P-repaired -Prepaired; do
    mvn -B -q -f "$work/bugs/known-bugs" -Dmaven.repo.local="$work/repository" "$profile" -Dgroups=no-test test ||
      die "cannot build examples/known-bugs"
  done
  cp "$root/examples/known-bugs/pom.xml" "$work/known-bugs.pom"
}

# Installs this build's artifacts and JUnit in a repository of their own, and provides Gradle.
build_artifacts() {
  local work=$root/multi-jvm-tests/target/artifacts gradle=${tools:?}/$conda_gradle version artifact
  local maven=(mvn -B -q -Dmaven.repo.local="$work/repository")
  provide_maven
  [ -d "$gradle" ] || unpack_conda "noarch/$conda_gradle" "$conda_gradle_sha256" "share/${conda_gradle%-*}" "$gradle" || die "cannot get Gradle"
  rm -rf "$work/dist" "$work/repository/dev/troupe"
  "$root/packaging/maven/package.sh" "$work/dist" --containers
  ln -sfn "$gradle" "$work/gradle"
  "${maven[@]}" -f "$work/dist" || die "cannot install the artifacts"
  version=$(sed -n 's|.*<junit.version>\(.*\)</junit.version>|\1|p' "$root/pom.xml")
  for artifact in org.junit.jupiter:junit-jupiter org.junit.platform:junit-platform-launcher; do
    "${maven[@]}" -N -f "$root" dependency:get -Dartifact="$artifact:$version" || die "cannot download $artifact"
  done
}

# link_library REPOSITORY: makes this build's troupe-junit an artifact there, without the packaged program.
link_library() {
  local version directory
  version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$root/pom.xml")
  directory=$1/dev/troupe/troupe-junit/$version
  mkdir -p "$directory"
  ln -sf "$root/cli/junit/target/troupe-junit-$version.jar" "$directory/"
  cat >"$directory/troupe-junit-$version.pom" <<POM
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.troupe</groupId>
  <artifactId>troupe-junit</artifactId>
  <version>$version</version>
</project>
POM
}
