#!/bin/sh
# Runs a node's proxy, and starts it again when it dies, also while the node's JVM is away. After SIGTERM the proxy drains,
# and both end. It runs in the proxy's directory, and has the arguments of sandbox.sh.
PATH=$PATH:/usr/sbin:/sbin
proxy='' draining=false
trap 'draining=true; [ -z "$proxy" ] || kill "$proxy"' TERM

# When a proxy closes a port, the kernel passes the connections that wait there to its successor.
echo 1 2>/dev/null >/proc/sys/net/ipv4/tcp_migrate_req ||
  echo "proxy: cannot set net.ipv4.tcp_migrate_req (Linux 5.14), so a replacement of the proxy may reset a new connection"

# After a rollback, a node before 0.3.0 needs the ports, and does not know this process. Each node starts a watchdog, whose
# arguments end with the command or the pid of its JVM.
give_way_to_old_versions() {
  read -r seen <../../watchdog.pid
  while sleep 2 && kill -0 $$; do
    read -r watchdog <../../watchdog.pid
    [ "$watchdog" != "$seen" ] || continue
    seen=$watchdog
    jvm=$(tr '\0' '\n' <"/proc/$watchdog/cmdline" | tail -n 1)
    ! grep -q '/cli-0\.[12]\.' "/proc/$watchdog/cmdline" "/proc/$jvm/cmdline" || kill $$
  done
}
give_way_to_old_versions >/dev/null 2>&1 &

until $draining || [ ! -e sandbox.sh ]; do
  # One start in two seconds at most.
  sleep 2 &
  pause=$!
  unshare --mount --ipc sh sandbox.sh "$@" &
  proxy=$!
  ! $draining || kill "$proxy"
  wait "$proxy"
  code=$?
  # A signal ends the wait.
  while kill -0 "$proxy" 2>/dev/null; do wait "$proxy"; done
  proxy=''
  $draining || echo "proxy: the process has exited with code $code, and starts again"
  $draining || wait "$pause"
done
