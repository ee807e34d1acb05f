#!/usr/bin/env bash
# age-sample.sh FUNCTION [NUMBER]: prints figures of this machine, each as a number and a name.
set -u
cd "$(dirname "$0")" || exit
declare -A processes=(
  [node]=$(systemctl show troupe --property=MainPID --value)
  [proxy]=$(pgrep -f '^[^ ]*java .*ProxyMain')
  [database]=$(pgrep -u troupe -x postgres)
  [containerd]=$(pgrep -x containerd)
)
count() { echo "$(wc -l) $1"; }

# of PROCESS COMMAND FILE: runs the command on that file below /proc, for each pid.
of() { for pid in ${processes[$1]}; do "$2" "/proc/$pid/$3"; done; }
ticks() { of "$1" cat stat | awk '{sum += $14 + $15 + $16 + $17} END {print sum + 0}'; }

idle() {
  declare -A before
  for name in "${!processes[@]}"; do before[$name]=$(ticks "$name"); done
  sleep 10
  for name in "${!processes[@]}"; do echo "$(($(ticks "$name") - ${before[$name]}))e-1 $name: idle CPU %"; done
}

sizes() {
  for name in "${!processes[@]}"; do
    of "$name" cat smaps_rollup | awk -v name="$name" '/^Pss:/ {sum += $2} END {print sum / 1024, name ": resident MiB"}'
    of "$name" ls task | count "$name: threads"
    of "$name" ls fd | count "$name: open files"
  done
  # A histogram stops its JVM, so the machines take turns.
  for name in node proxy; do
    printf 'GC.class_histogram\nVM.metaspace basic scale=1\n' | flock . "$JAVA_HOME/bin/jcmd" "${processes[$name]}" -f /dev/stdin |
      tee "$HOSTNAME-$name-$1.txt" | awk -v name="$name" '
        /^ *[0-9]+: / && !/Filler/ {heap += $3}
        /Both:.* used/ && !seen++ {print heap / 2^20, name ": live heap MiB"; print $2 / 2^20, name ": metaspace MiB"}
        END {exit !seen}' || exit
  done
  local data=/var/lib/troupe/node
  named() { grep -vE '[0-9a-f]{8}-'; } # the directories of single objects count in their parents
  # du counts nothing twice, so the registry is no part of its parent.
  du -kx --max-depth=2 $data/registry $data /run/troupe | named | awk '{print $1 / 1024, "MiB in", $2}'
  # restic spreads its cache over hundreds of directories, and leaves the empty ones.
  du --inodes --exclude=volume-archive -x --max-depth=2 $data/registry $data /run/troupe | named | awk '{print $1, "files in", $2}'
  find $data/registry/{blobs,uploads} -type f -printf '%T@\n' |
    awk -v now="$EPOCHSECONDS" 'now - $1 > age {age = now - $1} END {print age / 60, "minutes of the oldest layer"}'
  find $data/pods/volume-copies/btrfs | count "files in the pool"
  du -sk --exclude=age /mnt/shared | awk '{print $1 / 1024, "MiB in the backup target"}'
  pgrep . | count processes
  count mounts </proc/1/mountinfo
  losetup --all | count "loop devices of all machines"
  ip -o link show type veth | count "veth devices"
  find /sys/fs/cgroup -type d | count cgroups
  nft list ruleset | count "lines of nftables"
  curl -fsS --cacert certs/ca.crt --cert certs/client.cert --key certs/client.key https://127.0.0.1:6443/metrics |
    tee "$HOSTNAME-metrics-$1.txt" | grep -v '^#' | count "series of metrics"
  [ -s "$HOSTNAME-metrics-$1.txt" ] || exit
  journalctl -u troupe -o cat --cursor-file="$HOSTNAME.cursor" | grep -E ' (WARN|ERROR) ' | tee -a "$HOSTNAME-warnings.txt" |
    count "new warnings"
  echo "$(systemctl show troupe --property=NRestarts --value) restarts"
  cat /sys/fs/cgroup/memory{/memory,}.stat 2>/dev/null |
    awk '/^(total_rss|total_shmem|anon) / {sum += $2} END {print sum / 2^20, "MiB of memory that is no cache"}'
}

"$@"
