# shellcheck shell=bash
# The launcher's functions for checkouts: they find a JDK, install missing host packages, build Troupe and run the
# commands for developers. `troupe` reads this file.
jdk_wanted=25
last_release=2583d08179a7264be8ccac24bb85365c67eeeb63
target=${root:?}/cli/target
java=() # set by the launcher's prepare

# Each build copies the program to a new folder, and this link points to the newest one. So a build never changes the
# files of a running command or node.
newest_program() { readlink -m "$target/program"; }
program=$(newest_program)

is_wanted_jdk() { [ -x "$1/bin/javac" ] && grep -qs "^JAVA_VERSION=\"${jdk_wanted}[.\"]" "$1/release"; }

# TROUPE_JDKS replaces the default search paths; it may contain wildcards.
find_jdk() {
  local home
  for home in "${JAVA_HOME:-}" "${JDK_25:-}" ${TROUPE_JDKS-/usr/lib/jvm/* /opt/java/* /opt/jdk*} "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/*; do
    if [ -n "$home" ] && is_wanted_jdk "$home"; then
      readlink -f "$home"
      return
    fi
  done
  die "no JDK $jdk_wanted found. Looked at JAVA_HOME and in /usr/lib/jvm, /opt, ~/.sdkman and ~/.jdks.
        Install one (for instance Temurin $jdk_wanted) or set JAVA_HOME to it."
}

# Programs, with their packages in Debian and Ubuntu, and in Fedora. Existing programs are not installed again, because
# Docker's containerd.io also contains containerd and runc, and conflicts with Debian's packages.
runtime_programs='containerd containerd containerd
runc runc runc
crun crun crun
host-local containernetworking-plugins containernetworking-plugins
nft nftables nftables
conntrack conntrack conntrack-tools
ip iproute2 iproute
nsenter util-linux util-linux
catatonit catatonit catatonit'
wireguard_programs='wg wireguard-tools wireguard-tools
wireguard-go wireguard-go wireguard-go'
volume_programs='mkfs.xfs xfsprogs xfsprogs'
image_programs='busybox busybox-static busybox'
lint_programs='npm npm nodejs-npm
shellcheck shellcheck ShellCheck
shfmt shfmt shfmt'
test_programs="$image_programs
strace strace strace
mkfs.ext4 e2fsprogs e2fsprogs
$volume_programs
restic restic restic
git git git
curl curl curl
dpkg-deb dpkg dpkg
wrk wrk wrk
chromium chromium chromium
$lint_programs
systemd-nspawn systemd-container systemd-container
iptables-legacy iptables iptables-legacy
pgbouncer pgbouncer pgbouncer
$wireguard_programs
tcpdump tcpdump tcpdump
pebble pebble pebble
skopeo skopeo skopeo
bird bird2 bird
gobgpd gobgpd golang-github-osrg-gobgp
prometheus prometheus golang-github-prometheus"

package_programs='asciidoctor asciidoctor rubygem-asciidoctor
strip binutils binutils'

# Also searches folders outside a user's PATH, and the folders for plugins and helpers.
is_there() {
  local folder
  for folder in ${PATH//:/ } /usr/local/{sbin,bin} /usr/{sbin,bin} /{sbin,bin} /opt/cni/bin /usr/{lib,libexec}/cni /usr/libexec/{catatonit,podman}; do
    [ -x "$folder/$1" ] || continue
    # Debian has a second busybox, which needs libraries that an image lacks.
    [ "$1" = busybox ] && grep -q /ld-linux "$folder/$1" || return 0
  done
  return 1
}

# Only for distributions whose package names are listed above.
package_manager() {
  if command -v apt-get >/dev/null; then echo apt; elif grep -qs '^ID=fedora$' /etc/os-release; then echo dnf; fi
}

# require PROGRAMS: installs the packages of missing programs.
require() {
  local manager programs=() packages=() program debian fedora log
  manager=$(package_manager)
  while read -r program debian fedora; do
    is_there "$program" && continue
    programs+=("$program")
    if [ "$manager" = dnf ]; then packages+=("$fedora"); else packages+=("$debian"); fi
  done <<<"$1"
  [ ${#programs[@]} -gt 0 ] || return 0
  [ -n "$manager" ] || die "these programs are missing: ${programs[*]}. Install them with your package manager."
  [ "$(id -u)" = 0 ] || die "these host packages are missing: ${packages[*]}. Run this once as root, or install them."
  say "installing host packages: ${packages[*]}"
  log=$(mktemp)
  "install_with_$manager" "${packages[@]}" >"$log" 2>&1 || {
    tail -n 20 "$log" >&2
    die "could not install: ${packages[*]}; see $log"
  }
  rm "$log"
}

install_with_apt() {
  apt-get install -y --no-install-recommends "$@" || { apt-get update && apt-get install -y --no-install-recommends "$@"; }
}

install_with_dnf() { dnf install -y --setopt=install_weak_deps=False "$@"; }

maven() { (cd "$root" && mvn -B "$@"); }

# TROUPE_BUILD=no runs the existing build, even if sources have changed.
is_built() {
  local built=$root/$1/target/built
  [ "${TROUPE_BUILD:-}" != no ] || return 0
  [ -f "$built" ] || return 1
  [ -z "$(find "$root" \( -name target -o -name .git -o -name node_modules \) -prune -o \( -name '*.java' -o -name pom.xml -o -path '*/src/main/*' \) -type f -newer "$built" -print -quit)" ]
}

# build [MODULE]: builds the program, and a further module.
build() {
  local module=${1:-cli}
  is_built "$module" || one_at_a_time compile "$module"
  [ "${TROUPE_BUILD:-}" != no ] || compgen -G "$program/cli-*.jar" >/dev/null ||
    die "this checkout has no build, and TROUPE_BUILD=no forbids one. Run $root/troupe status once without it."
}

# Prevents two commands from building the same checkout at the same time.
one_at_a_time() {
  mkdir -p "$target"
  exec 9>"$target/build.lock"
  flock 9
  "$@"
  exec 9>&-
}

# Maven leaves the jars of earlier versions, which would end up in the program.
remove_jars() { rm -rf "${target:?}/lib" "$target"/cli-*.jar "$root/client/target/lib"; }

compile() {
  local module=$1 log=$target/troupe-build.log
  ! is_built "$module" || return 0 # another command has built it in the meantime
  command -v mvn >/dev/null || die "Troupe is not built yet, and Maven is not installed."
  say "building (once; takes a minute or two on a new machine)"
  remove_jars
  maven -q package -Dmaven.test.skip=true -pl "cli,$module" -am >"$log" 2>&1 || {
    grep -E 'ERROR' "$log" | head -n 30 >&2
    die "the build failed; see $log"
  }
  publish
  touch "$target/built" "$root/$module/target/built"
}

# Copies Maven's output to a new folder, and removes older folders that no process uses.
publish() {
  local module next old
  next=$(mktemp -d "$target/program-XXXXXX")
  chmod 755 "$next"
  cp -Rp "$target"/cli-*.jar "$target/lib" "$next/"
  for module in consistency-tests benchmarks simulator; do
    [ ! -d "$root/tools/$module/target/classes" ] || cp -Rp "$root/tools/$module/target/classes" "$next/$module"
  done
  ln -sfn "$(basename "$next")" "$target/next"
  mv -T "$target/next" "$target/program"
  program=$next
  for old in "$target"/program-*; do
    [ "$old" = "$next" ] || grep -qsF "$old/" /proc/[0-9]*/cmdline || rm -rf "$old"
  done
}

# Runs a node under load after each build, so that the JVM's cache contains linked classes and profiles. Without the
# cache, starting takes three times as long. TROUPE_CACHE=no skips this step.
train() {
  [ "${TROUPE_CACHE:-}" != no ] && [ "${TROUPE_BUILD:-}" != no ] || return 0
  [ -f "$program/trained" ] || one_at_a_time make_cache
}

make_cache() {
  [ ! -f "$program/trained" ] || return 0
  ensure_user
  say "preparing the JVM's cache (once after a build; takes about a minute)"
  prepare dev.troupe.cli.Main
  if "${java[@]}" train; then
    touch "$program/trained"
  else
    say "without the JVM's caches, nodes and commands start slowly. The next start tries again, unless TROUPE_CACHE=no is set"
  fi
}

# shell_files: all shell scripts of the repository, with any file name.
shell_files() {
  grep -rlIE --exclude-dir={.git,.troupe,dist,target,node_modules} --exclude={'*.md','*.java'} '^#!(/usr)?/bin/(env )?(ba)?sh' "$root"
}

lint_shell() {
  local files
  mapfile -t files < <(shell_files)
  shfmt -i 2 -ci -d "${files[@]}" "$root/packaging/checkout.sh" || die "run shfmt -i 2 -ci -w FILE to format the scripts"
  (cd "$root" && shellcheck -x "${files[@]}")
}

# The web page: format, linter, types, tests, and whether the committed page is the result of its source.
check_web_page() {
  require "$lint_programs"
  cd "$root/web-page" || exit
  npm ci --silent --no-audit --no-fund
  NO_COLOR=1 exec npm run --silent check
}

# run_tests [--unit | --all] [CLASS[#METHOD]…] [MAVEN-OPTIONS]
run_tests() {
  local unit='' options=() argument
  for argument in "$@"; do
    case "$argument" in
      --unit) unit=yes ;;
      --all | [A-Z]*) ;;
      *) options+=("$argument") ;;
    esac
  done
  if [ -z "$unit" ]; then
    if [ "$(id -u)" != 0 ] && [ -n "${CI:-}" ]; then die "the tests need root: they create network namespaces and run containers"; fi
    require "$runtime_programs"
    require "$test_programs"
    require "$package_programs"
    ensure_user
  fi
  compile_tests "${options[@]}"
  say "running the tests, after $SECONDS s of builds"
  cd "$root" && exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -cp tools/test-queue/target/classes dev.troupe.testqueue.Main "$@"
}

# compile_tests [MAVEN-OPTIONS]: builds all modules with their tests, and writes their class paths.
compile_tests() {
  say "compiling"
  remove_jars
  maven -q -T 1C package dependency:build-classpath -DskipTests -Dmdep.outputFile=target/test-class-path "$@"
}

# run_lint [MODULE…]: the queue of tests runs this as one of its jobs.
run_lint() {
  local modules=("$@")
  [ "${TROUPE_BUILD:-}" = no ] || compile_tests
  cd "$root" || exit
  if [ $# = 0 ]; then
    require "$lint_programs"
    say "checking the scripts and the format"
    lint_shell
    maven -q spotless:check
    mapfile -t modules < <(sed -n 's|.*<module>\(.*\)</module>|\1|p' pom.xml)
  fi
  say "running Error Prone and NullAway"
  exec "$JAVA_HOME/bin/java" @tools/lint/jvm.options -cp "tools/lint/target/classes:$(<tools/lint/target/test-class-path)" \
    dev.troupe.lint.JavaLint "${modules[@]}"
}

# Builds the release from which ITUpgrade starts, once on each machine.
build_last_release() {
  local home=/var/cache/troupe/releases/$last_release
  if [ ! -f "$home/complete" ]; then
    git -C "$root" cat-file -e "$last_release" ||
      die "ITUpgrade starts from the last release, but this checkout lacks its commit $last_release. Run git fetch --unshallow."
    say "building the last release, once on this machine"
    rm -rf "$home"
    mkdir -p "$home"
    git -C "$root" archive "$last_release" | tar -x -C "$home"
    sed -i /-Xplugin:ErrorProne/d "$home/pom.xml" # it changes no class, and takes most of the time
    (cd "$home" && unset TROUPE_BUILD && mvn -B -q -T 1C package -Dmaven.test.skip=true -pl cli -am && ./troupe train && touch complete)
  fi
  ln -sfn "$home" "$root/multi-jvm-tests/target/last-release"
}

run_benchmark() {
  require "$runtime_programs"
  [ "${1:-}" != overlay ] || require 'iperf3 iperf3 iperf3'
  [ "${1:-}" != encryption ] || require "iperf3 iperf3 iperf3
$wireguard_programs"
  [ "${1:-}" != crowd ] || require 'curl curl curl'
  [ "${1:-}" != dns ] || require 'dnsperf dnsperf dnsperf
dnsmasq dnsmasq-base dnsmasq'
  build tools/benchmarks
  train
  exec_benchmark "$@"
}

exec_benchmark() {
  prepare dev.troupe.benchmarks.Main ":$program/consistency-tests:$program/benchmarks"
  exec "${java[@]}" "$@"
}

# A long search pays for the optimizing compiler, which commands do without.
run_simulator() {
  build tools/simulator
  exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xms512m -Xmx1g --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp "$(class_path):$program/consistency-tests:$program/simulator" dev.troupe.simulator.Main "$@"
}

make_packages() {
  require "$package_programs"
  ensure_user # the training run starts a database
  # A commit changes the version, but no source.
  grep -qsxF "$("$root/packaging/version.sh")" "$root/lib/version/target/classes/dev/troupe/version/version.txt" || rm -f "$target/built"
  build
  exec "$root/packaging/package.sh"
}

# tell_usage COMMAND: prints the usage and exits, unless the built program can print it. Help never builds.
tell_usage() {
  case "$1" in
    test)
      cat <<'USAGE'
Usage: ./troupe test [--unit | --all] [CLASS[#METHOD]…] [MAVEN-OPTIONS]
Runs the checks and tests, or only some test classes. Needs root.
  --unit                  runs only the quick tests, which need no root, database or containers
  --all                   adds machines, the package, the runbooks, faults with a shared database, and new seeds
  -DexcludedGroups=long   leaves out the tests of random faults, upgrades and the package
USAGE
      exit
      ;;
    simulate)
      cat <<'USAGE'
Usage: ./troupe simulate cluster|members|volumes [OPTIONS]
Runs Troupe in simulated time with random faults, and checks its invariants.
  --seconds N       how long to try one seed after the other. Default: 60
  --from SEED       the first seed to try. Default: a new one
  --until-failure   ends with the first seed that fails
  --seed SEED,…     runs only these seeds, and prints their traces
  --skip N,…        with --seed: leaves out these faults
USAGE
      exit
      ;;
    lint) echo 'Usage: ./troupe lint [MODULE…]: runs the formatters and linters of Java and scripts, or only Error Prone on some modules.' && exit ;;
    check-web-page) echo 'Usage: ./troupe check-web-page: runs the formatter, linter, type checker and tests of the web page.' && exit ;;
    package) echo 'Usage: ./troupe package: writes an archive and packages to dist/. Needs root.' && exit ;;
    bench)
      [ -d "$program/benchmarks" ] || {
        echo 'Usage: ./troupe bench NAME [OPTIONS]: measures what docs/reference/figures.md lists.'
        exit
      }
      ;;
  esac
  compgen -G "$program/cli-*.jar" >/dev/null || {
    cat "$root/docs/reference/commands.md"
    exit
  }
}

# in_checkout COMMAND…: runs a command for developers and exits, or prepares the program for other commands.
in_checkout() {
  local command=${1:-help}
  if [ "$command" = help ] || asks_for_help "$@"; then
    tell_usage "$command"
    JAVA_HOME=$(find_jdk)
    [ "$command" != bench ] || exec_benchmark "${@:2}"
    return
  fi
  JAVA_HOME=$(find_jdk)
  export JAVA_HOME
  shift || true
  case "$command" in
    test) run_tests "$@" ;;
    lint) run_lint "$@" ;;
    check-web-page) check_web_page ;;
    bench) run_benchmark "$@" ;;
    simulate) run_simulator "$@" ;;
    package) make_packages ;;
    up | kube | init | join | rejoin)
      # For init and join, the administrator installs the packages. The preflight checks report missing ones.
      case "$command" in up | kube) require "$runtime_programs" ;; esac
      [ "$command" != up ] || (require "$volume_programs") || say "going on without xfsprogs, which copies of volumes need"
      build
      case " $* " in *" --dry-run "*) ;; *) train ;; esac
      ;;
    image)
      [ "${1:-}" != make ] || require "$image_programs"
      build
      ;;
    # The queue of tests runs these two after its own build.
    train) publish ;;
    build-last-release)
      build_last_release
      exit
      ;;
    *) build ;;
  esac
}
