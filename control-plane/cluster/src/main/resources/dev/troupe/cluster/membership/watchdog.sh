#!/usr/bin/env bash
# Runs a node's JVM, or follows a running one, and outlives it. When the node's lease expires (because the JVM has
# exited, hangs, or has lost the connection to the other nodes), the watchdog removes the shared address and stops
# the pods that ask for it, because other nodes may then replace them. It restarts a JVM that it runs itself if the other
# nodes had declared the node dead.
#
#   watchdog.sh STATE EXCLUSIVE CGROUPS ADDRESS COMMAND…
#   watchdog.sh STATE EXCLUSIVE CGROUPS ADDRESS --follow PID
#     STATE      the watchdog's folder, with pid files and the pipe for the lease's expiry times from the JVM
#     EXCLUSIVE  a folder with one file for each pod to stop, named by the pod's uid. It contains the time for which the
#                pod may run after the end of the lease; an empty file means none
#     CGROUPS    the control group of this node's pods, such as /troupe/node-1
#     ADDRESS    the shared address, - for none
#
# Times are in milliseconds since the machine's boot, based on /proc/uptime.
set -u
shopt -s globstar nullglob
state=$1 exclusive=$2 cgroups=$3 address=$4
shift 4
begin_anew=75 # the exit code of a node that was declared dead

# The same group with systemd's cgroup driver, such as /troupe.slice/troupe-node_1.slice, and its name without .slice.
slices='' slice=''
for part in ${cgroups//\// }; do
  part=${part%.slice}
  slice+=${slice:+-}${part//-/_}
  slices+=/$slice.slice
done

now() {
  local up
  read -r up _ </proc/uptime
  now_ms=$((10#${up/./} * 10))
}

start() {
  "$@" 3<&- &
  jvm=$!
  echo "$jvm" >"$state/node.pid.next" && mv "$state/node.pid.next" "$state/node.pid"
}

# Reads one renewal from the pipe, and waits at most $1 seconds for it. A read that times out can swallow the character that
# it has just got, so only the blank that begins a line is awaited. The rest is there by then, because a line is one write.
receive() {
  local first='' line
  IFS='' read -r -N 1 -t "$1" first <&3
  [ -n "$first" ] || return 0
  read -r line <&3
  line=$first$line
  without_lease='the lease of this node has expired'
  if ((line > until_ms)); then # a lease is never shortened
    until_ms=$((line))
    echo "$until_ms" >"$state/lease.until"
  fi
}

# Sets left_ms to the rest of the lease, negative after its end. Reads all waiting renewals, so that a watchdog that has
# fallen behind never acts on an old one.
look_at_lease() {
  now
  while read -r -t 0 <&3; do receive 1; done
  left_ms=$((until_ms - now_ms))
}

# Sends SIGKILL to all processes of the pod with the uid $1, and leaves a note for the agent. Starts no program, which
# takes seconds on a busy machine.
stop_pod() {
  local group list found pids=()
  for group in /sys/fs/cgroup{,/*}"$cgroups"/{,burstable/,besteffort/}pod"$1" \
    /sys/fs/cgroup{,/*}"$slices"/{,*.slice/}"$slice"*-pod"${1//-/_}".slice; do
    [ -d "$group" ] || continue
    for list in "$group"/**/cgroup.procs; do
      mapfile -t found 2>/dev/null <"$list" && pids+=("${found[@]}")
    done
    [ ! -e "$group/cgroup.kill" ] || echo 1 >"$group/cgroup.kill"
  done
  ((${#pids[@]} > 0)) || return 0
  for found in "${pids[@]}"; do
    # 0 stands for a process of another PID namespace.
    [ "$found" = 0 ] || kill -KILL "$found" 2>/dev/null
  done
  stopped=true
  echo "watchdog: stopped pod $1, because this node has had no lease for $((-left_ms)) ms"
  echo "$((-left_ms))" >"$exclusive/.stopped-$1"
}

# Stops the pods whose time without a lease is over. Called repeatedly, because new containers may be starting. Sets
# "listed" if there are such pods, "pending" if some still have time, and "stopped" if it has stopped one.
stop_due_pods() {
  local file after_ms
  listed=false pending=false stopped=false
  for file in "$exclusive"/*; do
    listed=true
    look_at_lease
    after_ms=''
    read -r after_ms 2>/dev/null <"$file" || [ -e "$file" ] || continue
    if ((left_ms + after_ms > 0)); then pending=true; else stop_pod "${file##*/}"; fi
  done
}

follows=''
if [ "$1" = --follow ]; then
  follows=$2
  # Stops the previous JVM's watchdog, because two watchdogs would take each other's messages from the pipe.
  if read -r before 2>/dev/null <"$state/watchdog.pid" && grep -qz 'watchdog\.sh' "/proc/$before/cmdline" 2>/dev/null; then
    kill "$before"
  fi
fi
echo $$ >"$state/watchdog.pid"
rm -f "$state/lease.pipe"
mkfifo -m 600 "$state/lease.pipe" # only for the owner, because every reader removes messages
exec 3<>"$state/lease.pipe"
read -r until_ms 2>/dev/null <"$state/lease.until" || until_ms=0
without_lease='waiting for the first lease of this run'
held=true
pending=false
restarting=false
if [ -n "$follows" ]; then jvm=$follows; else start "$@"; fi

# Removes the shared address from its network device. It first resets the connections to it, if the kernel can do that:
# their clients would wait for answers that can no longer reach them.
withdraw() {
  local device
  local single=$address/32
  case $address in *:*) single=$address/128 ;; esac
  device=$(ip -o addr show to "$single" | awk 'NR == 1 { print $2 }')
  [ -n "$device" ] || return 0
  ss --kill --tcp --numeric src "[$address]" >/dev/null
  ip addr del "$single" dev "$device" 2>/dev/null
}

# Removes the addresses of load balancers.
withdraw_balancers() {
  ip addr flush dev lo label lo:troupe 2>/dev/null
  ip -o -6 addr show | awk '$5 == "metric" && $6 == 7117 { print "addr del", $4, "dev", $2 }' | ip -force -batch - 2>/dev/null
}

while :; do
  look_at_lease
  if ((left_ms > 0)); then
    held=true
    wait_ms=$((left_ms < 1000 ? left_ms : 1000))
  else
    ! $held || echo "watchdog: $without_lease"
    stop_due_pods # first, because the programs below can take longer than the other nodes wait
    if $held && [ "$address" != - ]; then withdraw; fi
    ! $stopped || withdraw_balancers # the packet rules would send clients to the stopped pod
    held=false
    if $listed; then wait_ms=200; else wait_ms=1000; fi
  fi
  printf -v seconds '%d.%03d' $((wait_ms / 1000)) $((wait_ms % 1000))
  receive "$seconds"
  if [ -n "$jvm" ] && ! kill -0 "$jvm" 2>/dev/null; then
    code=0 # for a followed JVM, which another process supervises
    [ -n "$follows" ] || {
      wait "$jvm"
      code=$?
    }
    if [ $code = $begin_anew ] || { $restarting && [ $code != 0 ] && [ $code != 143 ] && [ $code != 137 ]; }; then
      restarting=true
      sleep 1
      start "$@"
    else
      jvm=''
    fi
  fi
  if [ -z "$jvm" ] && ! $held && ! $pending; then
    exit 0
  fi
done
