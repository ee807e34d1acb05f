#!/usr/bin/env bash
# Creates what the virtual machine of RealKernel and StockMachine needs, from Debian 13's packages.
#
#   make-system.sh FOLDER MIRROR    writes disk, vmlinuz, initrd.img, root's SSH key and the image servers.tar
set -euo pipefail
folder=$1 mirror=$2
tree=$folder/tree

system=linux-image-cloud-amd64,initramfs-tools,zstd,systemd-sysv,systemd-resolved,udev,dbus,apparmor,ufw,openssh-server,e2fsprogs
dependencies=containerd,crun,runc,containernetworking-plugins,nftables,conntrack,iproute2,kmod,procps,catatonit,ca-certificates
workstation=docker.io,docker-cli,sudo,curl,libpam-systemd,xfsprogs
servers=nginx,postgresql-17,tini,busybox

install_debian() {
  debootstrap --variant=minbase --include="$system,$dependencies,$workstation,btrfs-progs,wireguard-tools,$servers" trixie "$tree" "$mirror"
  rm -f "$tree"/var/cache/apt/archives/*.deb
  cp -L "$tree/vmlinuz" "$tree/initrd.img" "$folder/"
}

# The names and the resolver are as Debian's installer and cloud-init leave them.
configure() {
  echo vm >"$tree/etc/hostname"
  printf '127.0.0.1 localhost\n127.0.1.1 vm.example.test vm\n' >"$tree/etc/hosts"
  printf '/dev/vda / ext4 defaults 0 1\n/dev/vdb /srv ext4 nofail 0 0\n' >"$tree/etc/fstab"
  ln -sf ../run/systemd/resolve/stub-resolv.conf "$tree/etc/resolv.conf"
  printf '[Match]\nName=en*\n[Network]\nAddress=192.168.133.80/24\nGateway=192.168.133.1\nDNS=192.168.133.1\n' \
    >"$tree/etc/systemd/network/uplink.network"
  ssh-keygen -q -t ed25519 -N '' -f "$folder/key"
  install -D -m 600 "$folder/key.pub" "$tree/root/.ssh/authorized_keys"
  systemctl --root="$tree" enable systemd-networkd systemd-resolved
  # An emulated processor needs ten minutes to compile the AppArmor profiles of programs that are not installed.
  find "$tree/etc/apparmor.d" -maxdepth 1 -type f -regextype egrep ! -regex '.*/(crun|runc|busybox|unix-chkpwd|unprivileged_userns)' -delete
  # The servers are installed only for the image.
  systemctl --root="$tree" mask nginx postgresql postgresql@ apt-daily.timer apt-daily-upgrade.timer
}

# Its password is its name. Both users linger, because a new session of systemd would cost each login many seconds.
add_user() {
  chroot "$tree" useradd --create-home --shell /bin/bash --groups sudo user
  echo user:user | chroot "$tree" chpasswd
  install -D -m 644 "$folder/key.pub" "$tree/home/user/.ssh/authorized_keys"
  mkdir -p "$tree/var/lib/systemd/linger"
  touch "$tree"/var/lib/systemd/linger/{root,user}
}

# An image in Docker's format with the servers and their libraries, because the test uses no registry.
# By default it sleeps, so it also serves as the pause image.
make_image() {
  local files=$folder/files image=$folder/image
  local programs=(/usr/sbin/nginx /usr/bin/{tini,busybox} /usr/lib/postgresql/17/bin/{postgres,initdb,psql,pg_ctl,pg_isready}
    /usr/lib/postgresql/17/lib/{plpgsql,dict_snowball}.so)
  mkdir -p "$files"/{usr/{bin,lib,lib64},etc} "$image"
  ln -s usr/bin usr/lib usr/lib64 "$files/"
  {
    printf '%s\n' "${programs[@]}" /usr/share/postgresql/17 /usr/share/zoneinfo/UTC
    chroot "$tree" ldd "${programs[@]}" | grep -oE '/lib(64)?/[^ ]+ ' | sed 's|^|/usr|; s| $||'
  } | sort -u | chroot "$tree" tar -ch -T - 2>/dev/null | tar -x -C "$files"
  chroot "$files" /usr/bin/busybox --install -s /usr/bin
  install -d -m 1777 "$files/tmp"
  printf 'root:x:0:0::/:/bin/sh\nserver:x:1000:1000::/tmp:/bin/sh\n' >"$files/etc/passwd"
  tar -C "$files" -cf "$image/layer.tar" .
  printf '{"architecture":"amd64","os":"linux","config":{"Env":["PATH=%s"],"Cmd":["sleep","inf"]},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \
    /usr/sbin:/usr/bin:/usr/lib/postgresql/17/bin "$(sha256sum <"$image/layer.tar" | cut -d ' ' -f 1)" >"$image/config.json"
  echo '[{"Config":"config.json","RepoTags":["servers:1"],"Layers":["layer.tar"]}]' >"$image/manifest.json"
  tar -C "$image" -cf "$folder/servers.tar" manifest.json config.json layer.tar
  rm -r "$files" "$image"
}

mkdir -p "$folder"
install_debian
configure
add_user
make_image
mke2fs -q -t ext4 -d "$tree" "$folder/disk" 12G
rm -r --one-file-system "$tree"
