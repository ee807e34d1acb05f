# shellcheck shell=bash
# The launcher's functions for checkouts: they build Troupe and run the commands for developers. `troupe` reads this file.
target=${root:?}/cli/target
java=() # set by the launcher's prepare

# shellcheck source=packaging/host.sh
. "$root/packaging/host.sh"

# Each build copies the program to a new directory, and this link points to the newest one. So a build never changes the
# files of a running command or node.
newest_program() { readlink -m "$target/program"; }
program=$(newest_program)
has_program() { compgen -G "$program/cli-*.jar" >/dev/null; }

# Programs, with their packages in Debian and Ubuntu, and in Fedora and Enterprise Linux.
runtime_programs='containerd containerd containerd
runc runc runc
crun crun crun
host-local containernetworking-plugins containernetworking-plugins
nft nftables nftables
conntrack conntrack conntrack-tools
ip iproute2 iproute
nsenter util-linux util-linux
kill procps util-linux
sysctl procps procps-ng
catatonit catatonit catatonit'
recommended_programs='modprobe kmod kmod
mkfs.ext4 e2fsprogs e2fsprogs
mkfs.btrfs btrfs-progs btrfs-progs
mkfs.xfs xfsprogs xfsprogs'
image_programs='busybox busybox-static busybox'
operations_programs="$image_programs
$recommended_programs
systemd-nspawn systemd-container systemd-container
websocketd websocketd websocketd
pg_ctlcluster postgresql postgresql-server
openssl openssl openssl
rsync rsync rsync
curl curl curl
skopeo skopeo skopeo
pebble pebble pebble
sshd openssh-server openssh-server
restic restic restic"
power_cut_programs="$image_programs
$recommended_programs
pg_ctlcluster postgresql postgresql-server
restic restic restic"
package_programs='asciidoctor asciidoctor rubygem-asciidoctor
jq jq jq
unzip unzip unzip
xz xz-utils xz
strip binutils binutils'

# shellcheck source=packaging/tests.sh
. "$root/packaging/tests.sh"
# shellcheck source=packaging/training.sh
. "$root/packaging/training.sh"

# maven ARGUMENT…: shows the progress, and the errors of a failure. The whole output goes to a file.
maven() {
  local log=$target/troupe-build.log
  provide_maven
  mkdir -p "$target"
  (cd "$root" && mvn -B "$@") 2>&1 | tee "$log" | show_build || {
    { grep ERROR "$log" || tail "$log"; } | sed -n 1,40p >&2
    die "Maven has failed; see $log"
  }
}

show_build() {
  local line downloads=0 begun=0 building='Building ([^ ]+) .*\[[0-9]+/([0-9]+)\]'
  while read -r line; do
    if [[ $line =~ $building ]]; then
      progress "module $((++begun)) of ${BASH_REMATCH[2]}: ${BASH_REMATCH[1]}"
    elif [[ $line == *'Downloaded from'* ]] && ((++downloads % 100 == 0)); then
      progress "$downloads files downloaded"
    fi
  done
}

# TROUPE_BUILD=no runs the existing build, even if sources have changed.
is_built() {
  local built=$root/$1/target/built
  [ "${TROUPE_BUILD:-}" != no ] || return 0
  [ -f "$built" ] || return 1
  # Each command waits for this search, so it skips the tests, and compares the names of only the newer files.
  [ -z "$(LC_ALL=C find "$root" -type d \( -name target -o -name .git -o -name .troupe -o -name node_modules -o -name test -path '*/src/test' \) -prune \
    -o -type f -newer "$built" -a \( -name '*.java' -o -name pom.xml -o -path '*/src/main/*' \) -print -quit)" ]
}

# build [MODULE]: builds the program, and a further module.
build() {
  local module=${1:-cli}
  is_built "$module" || one_at_a_time compile "$module"
  [ "${TROUPE_BUILD:-}" != no ] || has_program ||
    die "this checkout has no build, and TROUPE_BUILD=no forbids one. Run $root/troupe status once without it."
}

check_checkout() {
  [[ -w $root && (! -e $target || -w $target) ]] ||
    die "Troupe must be built, but you cannot write to $target. Make a clone of your own."
}

# Prevents two commands from building the same checkout at the same time.
one_at_a_time() {
  check_checkout
  mkdir -p "$target"
  exec 9>"$target/build.lock"
  flock 9
  "$@"
  return_build
  exec 9>&-
}

# After a build with sudo, the checkout's owner must still be able to build.
return_build() {
  [[ -n ${SUDO_UID:-} && $(stat -c %u "$root") == "$SUDO_UID" ]] || return 0
  find "$root" -name .troupe -prune -o -name target -type d -prune -exec chown -Rh --from=0 --reference="$root" {} +
}

# Maven leaves the jars of earlier versions, which would end up in the program.
remove_jars() { rm -rf "${target:?}/lib" "$target"/cli-*.jar "$root/cli/api-commands/target/lib"; }

compile() {
  local module=$1
  ! is_built "$module" || return 0 # another command has built it in the meantime
  provide_maven
  stop_background_training
  say "building Troupe; the first build takes about three minutes on two cores"
  remove_jars
  maven -T 1C package -Dmaven.test.skip=true -pl "cli,$module" -am
  publish
  touch "$target/built" "$root/$module/target/built"
}

# Copies Maven's output to a new directory, and removes older directories that no process uses.
publish() {
  local module next old
  stop_background_training
  next=$(mktemp -d "$target/program-XXXXXX")
  chmod 755 "$next"
  cp -Rp "$target"/cli-*.jar "$target/lib" "$next/"
  chmod -R go=rX "$next/lib" # for the proxy's user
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

run_benchmark() {
  require "$runtime_programs"
  [ "${1:-}" != overlay ] || require 'iperf3 iperf3 iperf3'
  [ "${1:-}" != backup ] || require 'restic restic restic'
  [ "${1:-}" != power-cuts ] || require "$power_cut_programs" install_without_services
  [ "${1:-}" != compare ] || require 'haproxy haproxy haproxy' install_without_services
  [ "${1:-}" != crowd ] || require 'curl curl curl'
  case "${1:-}" in commands | chaos-cost) require "$image_programs" ;; esac
  [ "${1:-}" != dns ] || require 'dnsperf dnsperf dnsperf
dnsmasq dnsmasq-base dnsmasq'
  [ "${1:-}" != ingress ] || require 'nginx nginx nginx
h2load nghttp2-client nghttp2' install_without_services
  [ "${1:-}" != operations ] || require "$operations_programs" install_without_services
  [ "${1:-}" != junit ] || maven -pl tools/test-queue dependency:build-classpath -Dmdep.outputFile=target/test-class-path
  build tools/benchmarks
  [ "${1:-}" = operations ] || train # a package has its own cache
  exec_benchmark "$@"
}

exec_benchmark() {
  prepare dev.troupe.benchmarks.Main ":$program/consistency-tests:$program/benchmarks"
  # It builds an image in memory, whose PostgreSQL knows only one time zone.
  [ "${1:-}" != operations ] || { java=("${java[@]/-Xmx256m/-Xmx1g}") && export TZ=UTC; }
  [ "${1:-}" != power-cuts ] || java=("${java[@]/-Xmx256m/-Xmx1g}")
  exec "${java[@]}" "$@"
}

# A long search pays for the optimizing compiler, which commands do without.
run_simulator() {
  build tools/simulator
  exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xms512m -Xmx1g --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp "$(class_path):$program/consistency-tests:$program/simulator" dev.troupe.simulator.Main "$@"
}

build_for_release() {
  export TROUPE_CALLER=$$ # a training ends with this process
  # A commit changes the version, but no source.
  grep -qsxF "$("$root/packaging/version.sh")" "$root/lib/version/target/classes/dev/troupe/version/version.txt" ||
    rm -f "$root/cli/junit/target/built"
  build cli/junit
  provide_maven
}

make_packages() {
  require "$package_programs"
  ensure_user # the training run starts a database
  build_for_release
  TROUPE_RUNTIME_JDK=${TROUPE_RUNTIME_JDK:-$(portable_jdk)} exec "$root/packaging/package.sh"
}

# install_library [--containers]
install_library() {
  [ $# = 0 ] || require "$runtime_programs"
  ! is_root || ensure_user # the training run starts a database
  build_for_release
  rm -rf "$root/dist/maven"
  with_progress "still packing the library" "$root/packaging/maven/package.sh" "$root/dist/maven" "$@"
  maven -q -f "$root/dist/maven"
  say "your local Maven repository has dev.troupe:troupe-junit now, after $SECONDS s"
  exit
}

# tell_usage COMMAND: prints the usage and exits, unless the built program can print it. Help never builds.
tell_usage() {
  case "$1" in
    test)
      cat <<'USAGE'
Usage: ./troupe test [OPTIONS] [CLASS[#METHOD]…] [MAVEN-OPTIONS]
Runs the unit tests and a few tests of clusters, or only the named classes. All but the unit tests need root.
  --unit           runs only the quick unit tests
  --group NAME,…   runs only these groups of tools/test-queue/groups.txt. The usual tests are the group "default"
  --all            runs all groups, except those that start a virtual machine or only measure
  --changed BASE   adds the groups that the changes since this commit touch
  --turn N         adds the group whose turn it is at this number
  --minutes N      limits the estimated time of the groups that --changed and --turn add
  --list           prints the selection, and runs nothing
USAGE
      exit
      ;;
    simulate)
      cat <<'USAGE'
Usage: ./troupe simulate cluster|members|rollouts|volumes [OPTIONS]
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
    library)
      cat <<'USAGE'
Usage: ./troupe library [--containers]
Writes the artifacts of the JUnit library to dist/maven, and installs them in your local Maven repository. Needs no root.
  --containers   adds the artifact for real containers in Docker or podman, from this machine's containerd and its tools
USAGE
      exit
      ;;
    package) echo 'Usage: ./troupe package: writes an archive, packages and the artifacts of the JUnit library to dist/. Needs root.' && exit ;;
    bench)
      [ -d "$program/benchmarks" ] || {
        echo 'Usage: ./troupe bench NAME [OPTIONS]: measures what docs/reference/figures.md lists.'
        exit
      }
      ;;
  esac
  has_program || {
    cat "$root/docs/reference/commands.md"
    exit
  }
}

is_simulated() { case " $* " in *" --runtime simulated "* | *" --runtime=simulated "*) ;; *) return 1 ;; esac }

# check_root WHAT: ends the command unless it can create namespaces.
check_root() {
  local refusal otherwise="An ordinary user can run these:
  ./troupe up --runtime simulated   the API, the controllers, the history and the web page, but no container
  ./troupe library                  the library for JUnit tests
  ./troupe test --unit              the quick unit tests"
  is_root || die "$1 needs root, so run it with sudo. $otherwise"
  ! is_there unshare || refusal=$(unshare --net --mount true 2>&1) ||
    die "$1 needs namespaces, which this system refuses ($refusal). Use a virtual machine or a privileged container. $otherwise"
}

# check_word WORD: finds a misspelt command or option while there is no program that could.
check_word() {
  [ ! -d "$root/cli/src" ] || grep -rqF -e "\"$1\"" "$root"/{cli,cli/api-commands}/src/main/java || {
    say "there is no command or option $1; ./troupe help lists the commands."
    exit 2
  }
}

# check_command COMMAND…: says what cannot work, before anything is installed or built.
check_command() {
  local word
  [ "$(uname -s)" = Linux ] || die "Troupe runs only on Linux, so use a virtual machine on $(uname -s)."
  case "$1" in
    test) check_tests "${@:2}" ;;
    package) is_root || die "./troupe package starts a database as another user, so run it with sudo." ;;
    library) [[ $# == 1 || ${*:2} == --containers ]] || die "./troupe library takes only the option --containers." ;;
    lint | check-web-page | background-training | bench | simulate | build-last-release | build-older-release | build-refused-release | build-example-projects | build-known-bugs | build-artifacts | -*) ;;
    up)
      for word in "${@%%=*}"; do has_program || [[ $word != --* ]] || check_word "$word"; done
      if is_root || ! is_simulated "$@"; then check_root "./troupe up"; fi
      ;;
    *) has_program || check_word "$1" ;;
  esac
  has_program || check_checkout
}

# in_checkout COMMAND…: runs a command for developers and exits, or prepares the program for other commands.
in_checkout() {
  local command=${1:-help}
  if [ "$command" = help ] || asks_for_help "$@"; then
    tell_usage "$command"
    provide_jdk
    [ "$command" != bench ] || exec_benchmark "${@:2}"
    return
  fi
  check_command "$@"
  provide_jdk
  shift
  case "$command" in
    test) run_tests ;;
    lint) run_lint "$@" ;;
    check-web-page) check_web_page ;;
    bench) run_benchmark "$@" ;;
    simulate) run_simulator "$@" ;;
    package) make_packages ;;
    library) install_library "$@" ;;
    up)
      if is_root; then
        require "$runtime_programs"
        (require "$recommended_programs") || say "going on without them, so volumes or kernel modules may be unavailable"
      fi
      build
      # shellcheck disable=SC2034 # the launcher reads it
      ! lacks_cache || after_command=train_in_background
      ;;
    down)
      stop_background_training
      build
      ;;
    background-training)
      run_background_training
      exit
      ;;
    kube | init | join | rejoin)
      # For init and join, the administrator installs the packages. The preflight checks report missing ones.
      [ "$command" != kube ] || require "$runtime_programs"
      build
      case " $* " in *" --dry-run "*) ;; *) train ;; esac
      ;;
    kubectl)
      command -v kubectl >/dev/null || provide_kubectl
      build
      ;;
    image)
      [ "${1:-}" != make ] || require "$image_programs"
      build
      ;;
    # A build would replace classes that the calling tests use.
    test-host) has_program || die "this checkout has no build. Run $root/troupe status once." ;;
    # The queue of tests runs these seven after its own build.
    train) publish ;;
    build-last-release)
      build_last_release
      exit
      ;;
    build-older-release)
      build_older_release
      exit
      ;;
    build-refused-release)
      build_refused_release
      exit
      ;;
    build-example-projects)
      build_example_projects "$@"
      exit
      ;;
    build-artifacts)
      build_artifacts
      exit
      ;;
    build-known-bugs)
      build_known_bugs
      exit
      ;;
    *) build ;;
  esac
}
