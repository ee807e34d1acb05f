#!/usr/bin/env bash
# Prints the version of a build of this checkout: the version in pom.xml, then the time in UTC and the hash of the commit,
# as 1.2.3+20261229235031.g9246e007. The time makes versions rise for dpkg and rpm, also in a shallow clone.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$root/pom.xml")
git=(git -C "$root" -c "safe.directory=$root")
if [ -e "$root/.git" ] && command -v git >/dev/null && "${git[@]}" rev-parse -q --verify HEAD >/dev/null; then
  version+=$(TZ=UTC "${git[@]}" log -1 --no-show-signature --abbrev=8 --date=format-local:%Y%m%d%H%M%S --format=+%cd.g%h)
  "${git[@]}" --no-optional-locks diff --quiet HEAD -- || version+=.changed
else
  version+=+0.unknown
fi
echo "$version"
