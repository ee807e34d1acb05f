#!/usr/bin/env bash
# Prepares a Debian, Ubuntu or Fedora machine for `troupe init` or `troupe join`: installs Troupe, and fixes the
# settings that the preflight checks report. Run as root; repeatable.
#
#   provision.sh ADDRESS DIR [NODE…]
#
#     ADDRESS  this machine's address for the other machines
#     DIR      the directory with the packages from `./troupe package`
#     NODE     addresses or networks of the other machines, for which firewalld opens the ports between nodes. Default:
#              the network of ADDRESS
set -euo pipefail

usage="usage: provision.sh ADDRESS DIR [NODE…]"
address=${1:?$usage}
folder=${2:?$usage}
nodes=("${@:3}")
[ "$(id -u)" = 0 ] || {
  echo "run this script as root" >&2
  exit 1
}

install_troupe() {
  if command -v apt-get >/dev/null; then
    apt-get update -q
    DEBIAN_FRONTEND=noninteractive apt-get install -y -q --reinstall "$folder"/troupe_*_"$(dpkg --print-architecture)".deb
  elif command -v dnf >/dev/null; then
    dnf install -y "$folder"/troupe-*."$(uname -m)".rpm
  else
    echo "neither apt-get nor dnf is installed; docs/start/install.md describes the installation from the archive" >&2
    exit 1
  fi
  # Troupe runs its own containerd.
  systemctl disable --now containerd || true
}

swap_off() {
  # Fedora creates a swap device in compressed memory at each boot, unless this file exists and is empty.
  : >/etc/systemd/zram-generator.conf
  swapoff -a
  sed -i -E 's/^([^#].*[[:space:]]swap[[:space:]].*)$/# \1/' /etc/fstab
}

selinux_permissive() {
  # On these machines for practice, SELinux only logs violations. docs/workloads/runtimes.md describes enforcing ones.
  [ -f /etc/selinux/config ] || return 0
  setenforce 0 || true
  sed -i 's/^SELINUX=enforcing$/SELINUX=permissive/' /etc/selinux/config
}

firewall() {
  # Only if firewalld runs. docs/start/install.md lists the ports.
  systemctl is-active --quiet firewalld || return 0
  firewall-cmd --permanent --add-port={80,443,6443,28000-29999}/tcp --add-port=30000-32767/{tcp,udp}
  [ ${#nodes[@]} -gt 0 ] || mapfile -t nodes < <(ip -o -4 addr show | awk -v own="$address/" 'index($4, own) == 1 { print $4 }')
  local node port
  for port in {10250,25520,25521}/tcp {4789,7946,51820}/udp; do
    # Earlier versions of this script opened these ports to all addresses.
    firewall-cmd --permanent --remove-port="$port"
    for node in "${nodes[@]}"; do
      firewall-cmd --permanent --add-rich-rule="rule family=ipv4 source address=$node port port=${port%/*} protocol=${port#*/} accept"
    done
  done
  firewall-cmd --permanent --zone=trusted --add-source=10.17.0.0/16
  firewall-cmd --reload
}

names() {
  # Debian's boxes map the host name to a loopback address, which other machines cannot reach.
  sed -i -E "/^127\.0\.1\.1[[:space:]]/d" /etc/hosts
  grep -q "^${address}[[:space:]]" /etc/hosts || echo "$address $(hostname)" >>/etc/hosts
}

install_troupe
swap_off
selinux_permissive
firewall
names
echo "ready for troupe init or troupe join, with --apiserver-advertise-address $address"
