#!/bin/sh
# Installs an unpacked archive of Troupe at the paths of the packages, or upgrades such an installation.
set -eu
umask 022
here=$(dirname "$(readlink -f "$0")")
target=/usr/lib/troupe

die() {
  echo "install.sh: $*" >&2
  exit 1
}

[ "$(id -u)" = 0 ] || die "run this as root"
[ -d "$here/system" ] || die "run the copy of this script that is in an unpacked archive"
if dpkg-query -S "$target/troupe" >/dev/null 2>&1 || rpm -qf "$target/troupe" >/dev/null 2>&1; then
  die "a package has installed Troupe here; upgrade it with a package"
fi

# The oldest release that may run beside this one. PackageScriptsTest ties it to the program.
oldest=0.5.0
for jar in "$target"/cli-[0-9]*.jar; do
  [ -e "$jar" ] || continue
  if ! { echo "cli-$oldest" && basename "$jar" .jar; } | sort -CV && systemctl is-active --quiet troupe 2>/dev/null; then
    die "A Troupe older than $oldest runs here. Stop all nodes and start them with the new version, or upgrade node by node to $oldest first."
  fi
done

rm -rf "$target.new"
# The JVM's cache is valid only for jars with their original times.
cp -RP --preserve=mode,timestamps "$here" "$target.new"
version=$("$target.new/troupe" --version) || {
  rm -rf "$target.new"
  die "the new program does not start on this machine; nothing was changed"
}
# A running node loads classes from its jars, so it stops first. Its containers keep running.
running=false
if systemctl is-active --quiet troupe 2>/dev/null; then
  running=true
  systemctl stop troupe
fi
if [ -d "$target" ]; then
  rm -rf "$target.old"
  mv "$target" "$target.old"
fi
mv "$target.new" "$target"
cp -RP --remove-destination "$target/system/usr/." /usr/

modprobe -a overlay br_netfilter 2>/dev/null || true
sysctl -q -p /usr/lib/sysctl.d/90-troupe.conf 2>/dev/null || true
if [ -d /run/systemd/system ]; then
  systemd-sysusers troupe.conf
  systemctl daemon-reload
  ! $running || systemctl start troupe
fi
echo "installed $version in $target"
[ ! -d "$target.old" ] || echo "to go back to the version before, run $target.old/install.sh"
