# packaging/package.sh builds this package from a complete tree, and defines "version", "tree" and the macros below.
Name: troupe
Version: %{version}
Release: 1
Summary: Container orchestrator with the API of Kubernetes
License: %{licences}
URL: %{homepage}
Packager: %{maintainer}
AutoReqProv: no
Requires: %{libraries}
Requires: bash, systemd, containerd, (crun or runc), nftables, conntrack-tools, iproute, tar, gzip, findutils
Requires: util-linux, kmod, procps-ng, catatonit, ca-certificates
# RHEL 10 has no package of the CNI plugins. The checks of a node find them in /opt/cni/bin too, or report them as missing.
Recommends: containernetworking-plugins
Recommends: btrfs-progs, crun, openssl, restic, wireguard-tools, xfsprogs, (container-selinux if selinux-policy)
Suggests: bird

# Prevents changes to the files, because the JVM's cache is valid only for unchanged files.
%global __os_install_post %{nil}
%global _build_id_links none
%global source_date_epoch_from_changelog 0
%global clamp_mtime_to_source_date_epoch 0

%description
Troupe runs pods on one or more machines, and works with kubectl and the
client libraries of Kubernetes. "troupe up" creates a cluster on this machine;
"troupe init" and "troupe join" create a cluster of several machines.

%install
cp -al %{tree}/. %{buildroot}

%pre
# The oldest release that may run beside this one. PackageScriptsTest ties it to the program.
oldest=0.5.0
for jar in /usr/lib/troupe/cli-[0-9]*.jar; do
  [ -e "$jar" ] || continue
  if ! { echo "cli-$oldest" && basename "$jar" .jar; } | sort -CV && systemctl is-active --quiet troupe 2>/dev/null; then
    echo "A Troupe older than $oldest runs here. Stop all nodes and start them with the new version, or upgrade node by node to $oldest first." >&2
    exit 1
  fi
done

%post
systemd-sysusers troupe.conf
modprobe -a overlay br_netfilter 2>/dev/null || :
sysctl -q -p /usr/lib/sysctl.d/90-troupe.conf 2>/dev/null || :
[ ! -d /run/systemd/system ] || systemctl daemon-reload || :

# An upgrade restarts a running node; its containers continue, and the new version adopts them. A removal first stops
# the containers, because only the program can stop them.
%preun
if [ "$1" = 0 ]; then
  [ ! -d /run/systemd/system ] || systemctl disable --now troupe.service || :
  [ ! -e /etc/troupe/node.conf ] || troupe reset --keep-data || :
  [ ! -e /var/lib/troupe/local/cluster.json ] || troupe down || :
fi

%postun
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload || :
  [ "$1" = 0 ] || systemctl try-restart troupe.service || :
fi

%files
/usr/bin/troupe
/usr/lib/troupe
/usr/lib/systemd/system/troupe.service
/usr/lib/modules-load.d/troupe.conf
/usr/lib/sysctl.d/90-troupe.conf
/usr/lib/sysusers.d/troupe.conf
/usr/share/bash-completion/completions/troupe
/usr/share/doc/troupe
/usr/share/troupe
/usr/share/man/man1/troupe*.1.gz

%changelog
* %{today} %{maintainer} - %{version}-1
- See CHANGELOG.md in the source code.
