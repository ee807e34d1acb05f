#!/usr/bin/env bash
# Tests the package against docs/start/install.md: a cluster with a pod, a node under systemd, an upgrade that keeps the
# containers, removal and purge. Needs a disposable Debian or Ubuntu machine with systemd, busybox-static and kubectl,
# without Java.
#
#   try.sh PACKAGE       as root; exits with 0 if all steps succeed
set -euo pipefail
package=$(readlink -f "${1:?usage: try.sh PACKAGE}")
export DEBIAN_FRONTEND=noninteractive
work=$(mktemp -d)
log=$work/log image=$work/small.tar
trap '[ $? = 0 ] || { echo "FAILED; the last output was:"; tail -n 30 "$log"; }; rm -rf "$work"' EXIT

step() { echo "== $*"; }
quietly() { "$@" >"$log" 2>&1; }
install_package() { quietly apt-get install -y --no-install-recommends --reinstall "$package"; }
is_gone() { ! pgrep -af "$1" || {
  echo "still running: $1" >&2
  return 1
}; }

# Checks the pod, after `up` and after a start of the unit.
pod_runs() {
  quietly kubectl wait --for=condition=Ready pod/web --timeout=120s
  [ "$(kubectl exec web -- echo hello)" = hello ]
}

make_pod() { quietly kubectl run web --image=busybox:1.37 --image-pull-policy=Never -- sleep 98765; }

node_is_ready() {
  timeout 180 bash -c 'until [ -e /run/troupe/ready ]; do sleep 0.2; done'
  quietly kubectl wait --for=condition=Ready node --all --timeout=60s
}

containers() { pgrep -x -f 'sleep 98765'; }

[ -z "$(command -v java || true)" ] || {
  echo "Java is installed on this machine; the test needs a machine without it" >&2
  exit 2
}

step "installation and a cluster on this machine"
install_package
troupe --version
troupe up
export KUBECONFIG=/var/lib/troupe/local/kubeconfig
quietly troupe image make "$image" busybox:1.37
quietly troupe image load "$image"
make_pod
pod_runs
quietly troupe down --purge
is_gone 'sleep 98765'

step "a node of a cluster of several machines"
quietly troupe init
quietly systemctl enable --now troupe
export KUBECONFIG=/etc/troupe/admin.conf
node_is_ready
quietly troupe image load "$image"
make_pod
pod_runs

step "an upgrade restarts the node and keeps its containers"
container=$(containers)
node=$(systemctl show --property MainPID --value troupe)
install_package
node_is_ready
[ "$(systemctl show --property MainPID --value troupe)" != "$node" ]
[ "$(containers)" = "$container" ]
pod_runs

step "removal stops all processes and keeps the data"
quietly apt-get remove -y troupe
is_gone 'sleep 98765|/usr/lib/troupe/|containerd/config.toml'
[ -e /etc/troupe/node.conf ]
[ -d /var/lib/troupe/node/database ]

step "a new installation continues with this data"
install_package
quietly systemctl start troupe
node_is_ready
pod_runs

step "purge removes everything but local volumes, and names them"
volume=/var/lib/troupe/node/pods/volumes/pvc-kept
mkdir -p "$volume"
echo data >"$volume/file"
quietly apt-get purge -y troupe
grep -qF "$volume" "$log"
is_gone 'sleep 98765|/usr/lib/troupe/|containerd/config.toml'
[ ! -e /etc/troupe ]
[ "$(find /var/lib/troupe ! -type d)" = "$volume/file" ]
rm -r /var/lib/troupe
echo "all steps succeeded"
