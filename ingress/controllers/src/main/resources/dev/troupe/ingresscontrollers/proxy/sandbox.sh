#!/bin/sh
# Becomes the proxy: as the user troupe-proxy, with a memory limit, with no right but to bind low ports, and in a file system
# that has only programs, /etc and its own files. It runs in the proxy's directory, in a mount namespace of its own.
#
#   sandbox.sh CGROUP BYTES JAVA_HOME LIBRARIES ACCESS_LOGS COMMAND…
#     ACCESS_LOGS  a directory, - for none
set -eu
umask 022
cgroup=$1 bytes=$2 java=$3 libraries=$4 access=$5
shift 5
user=troupe-proxy
getent passwd $user >/dev/null || useradd --system --no-create-home --shell /usr/sbin/nologin $user
uid=$(id -u $user) gid=$(id -g $user)

# join HIERARCHY FILE VALUE
join() { mkdir -p "$1/$cgroup" && echo "$3" >"$1/$cgroup/$2" && echo $$ >"$1/$cgroup/cgroup.procs"; }
groups=/sys/fs/cgroup
if [ -e $groups/cgroup.controllers ]; then
  echo '+memory +cpu' >$groups/cgroup.subtree_control && join $groups memory.max "$bytes" && join $groups cpu.weight 200
else
  [ -d $groups/memory ] && join $groups/memory memory.limit_in_bytes "$bytes" && join $groups/cpu cpu.shares 2048
fi || echo "proxy: cannot set up the control group $cgroup, so only the JVM limits the memory"

# show DIRECTORY [AS]
show() { mount --rbind -o X-mount.mkdir "$1" "root${2:-$1}"; }
mount -t tmpfs -o X-mount.mkdir,mode=755,size=32m,nosuid troupe-proxy root
for directory in /usr /etc /bin /sbin /lib /lib64; do
  if [ -L $directory ]; then cp -P $directory root/; elif [ -d $directory ]; then show $directory; fi
done
[ ! -d /etc/troupe ] || mount -t tmpfs -o ro troupe-proxy root/etc/troupe
mkdir -m 1777 root/tmp
mkdir -p root/dev root/old control
cp -a /dev/null /dev/random /dev/urandom root/dev/
mount -t proc -o X-mount.mkdir,hidepid=2 proc root/proc
# The file is often a link to one that a service replaces.
resolver=$(readlink -e /etc/resolv.conf) || resolver=''
case $resolver in /run/*/* | /var/*/* | /mnt/*/*) show "${resolver%/*}" ;; esac
show "$java"
show "$libraries"
chmod 755 ../routes
show ../routes /routes
chown "$uid" control
show control /control
if [ "$access" != - ]; then
  { mkdir -p "$access" && chown -hR "$uid" "$access" && show "$access" /access; } || echo "proxy: cannot keep the access log in $access"
fi
# A copy of the host's mounts would also keep the volumes of pods busy.
cd root
pivot_root . old
umount -l /old

# With an arena for each thread, the C library would keep what the compilers have freed.
export MALLOC_ARENA_MAX=1
only=-all,+net_bind_service
exec setpriv --reuid "$uid" --regid "$gid" --clear-groups --no-new-privs --pdeathsig KILL \
  --inh-caps $only --ambient-caps $only --bounding-set $only -- "$@"
