#!/bin/bash
# transfer.sh STEP WORK [ARGUMENT]: one step of an import or export, in the current directory (ADR 123).
#
# WORK is the import's directory. The claim has its random name, and no other pod starts while it exists. It shows how far the import is:
#
#   new, and no old     The archive is being unpacked into new. The volume has its old files.
#   old                 The old files are being moved there.
#   old and emptied     They all are there, and the new ones are being moved in.
#   replaced            The switch is committed, by renaming old. The volume has the new files.
#
# From each of these states, "settle" leads to a whole volume, and may itself be interrupted.
set -euo pipefail
shopt -s inherit_errexit
export TAR_OPTIONS='--sparse --numeric-owner --acls --xattrs --xattrs-include=*'
step=$1 work=$2 argument=${3-}

# This directory is the only sign of an import in a copy of the volume. It is the import's only if it has a file named WORK.
guard=.troupe-import

# The lost+found of the file system. One that has files is data like any other.
unused_lost_found=(-name lost+found -type d '(' -readable -empty -o ! -readable -uid 0 ')')

fail() {
  echo "$1" >&2
  exit 1
}

entries() { find "$1" -mindepth 1 -maxdepth 1 "${@:2}"; }
exists() { [ -e "$1" ] || [ -L "$1" ]; }
has_guard() { [ ! -L "$guard" ] && [ -f "$guard/$work" ]; }
place_guard() { if ! exists "$guard"; then mv -T "$work/guard" "$guard"; fi; }
remove_guard() { if has_guard; then mv -T "$guard" "$work/guard"; fi; }
copy_attributes() { if ((EUID == 0)); then tar -C "$1" --no-recursion -cf - . | tar -C "$2" -xf -; fi; }

# Applies find's action to the entries of the volume that belong to its users.
content() {
  local tests=(! -name "$work" ! '(' "${unused_lost_found[@]}" ')')
  if has_guard; then tests+=(! -name "$guard"); fi
  entries . "${tests[@]}" "$@"
}

# Moves the volume's content into a directory. An entry with the guard's name leaves first, and comes back last.
move_out() {
  local left
  content -name "$guard" -exec mv -t "$1" {} +
  place_guard
  content -exec mv -t "$1" {} +
  left=$(content -print -quit)
  [ -z "$left" ] || fail "cannot move $left"
  sync -f .
}

move_in() {
  local left
  if exists "$1/lost+found"; then entries . "${unused_lost_found[@]}" -delete; fi
  entries "$1" ! -name "$guard" -exec mv --no-clobber -t . {} +
  if exists "$1/$guard"; then
    remove_guard
    mv --no-clobber -t . "$1/$guard"
  fi
  left=$(entries "$1" -print -quit)
  [ -z "$left" ] || fail "another file has the name of $left"
  sync -f .
}

# Runs a command, and then reads what it has left of the input. Otherwise the sender could wait for ever. The image has no cat.
read_all() {
  local status=0
  "$@" || status=$?
  gzip --fast >/dev/null
  return $status
}

gunzip_all() {
  local status=0
  read_all gzip --decompress --quiet || status=$?
  ((status != 2)) || fail "other data follows the end of the gzip stream"
  return $status
}

# Prints "files" if the volume has any, and "suspect" if it looks like one that another import has left.
inspect() {
  local first
  first=$(content -print -quit)
  if [ -n "$first" ]; then echo files; fi
  if [ -e "$guard/switching" ]; then echo suspect; fi
}

pack() {
  local excluded
  excluded=$(entries . "${unused_lost_found[@]}")
  tar --anchored ${excluded:+"--exclude=$excluded"} -cf - . # With larger records, a tar that reads this would end before their padding.
}

begin() {
  mkdir "$work" "$work/new" "$work/attributes" "$work/guard"
  : >"$work/guard/$work"
  : >"$work/guard/switching"
  place_guard
  copy_attributes . "$work/attributes"
  copy_attributes "$work/attributes" . # A file system that refuses this would also refuse the reversal.
  copy_attributes . "$work/new"
}

# The argument is "gzip" or "plain".
unpack() {
  local end untar=(read_all tar -C "$work/new" --record-size=64K --block-number --preserve-permissions -xf -)
  trap settle EXIT # The client may be gone.
  echo ready
  if [ "$argument" = gzip ]; then end=$(gunzip_all | "${untar[@]}"); else end=$("${untar[@]}"); fi
  # tar accepts an archive that stops between two files. Only --block-number tells whether it has seen the end.
  [[ $end == *'Block of NULs'* ]] || fail "the archive is cut off"
  entries "$work/new" "${unused_lost_found[@]}" -delete
  if ((EUID != 0)); then require_permissions; fi
  sync -f . # A full disk below the volume may show only now.
  : >"$work/unpacked"
  trap - EXIT
}

require_permissions() {
  local found all=(find . '(' "${unused_lost_found[@]}" ')' -prune -o -type d)
  found=$("${all[@]}" ! -writable -print -quit)
  [ -z "$found" ] || fail "this user cannot write to the directory ${found/"$work/new/"/}"
  found=$("${all[@]}" -perm -1000 ! -uid $EUID -exec find {} -mindepth 1 -maxdepth 1 ! -name lost+found ! -uid $EUID -print -quit ';')
  [ -z "$found" ] || fail "this user cannot delete ${found%%$'\n'*}"
}

# The argument is "empty" if there must be nothing to replace.
switch() {
  local first
  [ -e "$work/unpacked" ] || fail "the archive has not been unpacked"
  first=$(content -print -quit)
  [ "$argument" != empty ] || [ -z "$first" ] || fail "a pod has written $first meanwhile"
  mkdir "$work/old"
  sync -f .
  move_out "$work/old"
  : >"$work/emptied"
  sync -f .
  copy_attributes "$work/new" .
  move_in "$work/new"
  mv -T "$work/old" "$work/replaced"
  sync -f .
}

# Prints "deletes" if "settle" would take all that the volume shows for files of the archive.
reversal() { if [ -d "$work/old" ] && [ -e "$work/emptied" ]; then echo deletes; fi; }

reverse() {
  if [ -e "$work/emptied" ]; then
    move_out "$work/new"
    copy_attributes "$work/attributes" .
    rm "$work/emptied"
    sync -f .
  fi
  move_in "$work/old"
  rm --dir "$work/old"
}

# Prints "old" or "new" for the volume's content if that is still known, and "leftover" if WORK cannot be deleted.
settle() {
  [ -d "$work" ] || return 0
  if [ -d "$work/old" ]; then reverse; fi
  if [ -d "$work/replaced" ]; then echo new; elif [ -d "$work/new" ]; then echo old; fi
  sync -f .
  remove_guard
  local remove=(rm -rf --one-file-system "$work/new" "$work")
  "${remove[@]}" 2>/dev/null || { chmod -R u+rwX "$work" && "${remove[@]}"; } || echo leftover
  sync -f .
}

# Steps run one at a time, so "settle" waits for one whose client has lost the connection.
lock() {
  exec 9</dev/shm
  flock 9
}

# The pod's main process. A pod that is deleted leaves a whole volume.
hold() {
  trap 'if [ -d "$work" ]; then lock; settle; fi; exit' TERM
  sleep infinity &
  wait
}

[ "$step" = hold ] || lock
"$step"
