#!/bin/sh
# Runs a node's proxy, and starts it again when it dies, also while the node's JVM is away. After SIGTERM the proxy drains,
# and both end. It runs in the proxy's directory, and has the arguments of sandbox.sh.
PATH=$PATH:/usr/sbin:/sbin
proxy='' draining=false
trap 'draining=true; [ -z "$proxy" ] || kill "$proxy"' TERM

# When a proxy closes a port, the kernel passes the connections that wait there to its successor.
echo 1 2>/dev/null >/proc/sys/net/ipv4/tcp_migrate_req ||
  echo "proxy: cannot set net.ipv4.tcp_migrate_req (Linux 5.14), so a replacement of the proxy may reset a new connection"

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
