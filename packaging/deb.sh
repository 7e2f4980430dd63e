#!/usr/bin/env bash
# deb.sh TREE VERSION FOLDER : builds FOLDER/ha-appliance_VERSION_ARCHITECTURE.deb from TREE. Called by package.sh.
# PACKAGE_COMPRESSION=none speeds up the build, for tests.
set -euo pipefail
tree=$1 version=$2 folder=$3
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=packaging/glibc.sh
. "$here/glibc.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

cp -a "$tree" "$work/root"
root=$work/root
mkdir -m 755 "$root/DEBIAN"
doc=$root/usr/share/doc/ha-appliance
# The license text in Debian's copyright format: indented, with a dot for each empty line.
sed '1,3d; s/^$/./; s/^/ /' "$here/../LICENSE" >"$work/licence"
sed -e "/@LICENCE@/{r $work/licence" -e 'd}' "$here/debian/copyright" >"$doc/copyright"
day=$(date --utc --date="@$SOURCE_DATE_EPOCH" -R)
maintainer="HaAppliance maintainers <maintainers@ha-appliance.invalid>"
printf 'ha-appliance (%s) stable; urgency=medium\n\n  * See the repository history.\n\n -- %s  %s\n' \
    "$version" "$maintainer" "$day" | gzip -9n >"$doc/changelog.gz"
chmod 644 "$doc/copyright" "$doc/changelog.gz"
install -D -m 644 "$here/debian/lintian-overrides" "$root/usr/share/lintian/overrides/ha-appliance"
install -D -m 644 -t "$root/etc/apt/apt.conf.d" "$here/apt/50ha-appliance"
install -m 755 "$here/apt/check-downgrade" "$root/usr/lib/ha-appliance/"

# These are not conffiles: dpkg would prompt if an administrator had already created them, and an unattended
# installation would fail.
mkdir -p "$root/usr/share/ha-appliance"
mv "$root/etc/default" "$root/usr/share/ha-appliance/default"

architecture=$(dpkg --print-architecture)
size=$(du -sk --apparent-size --exclude=DEBIAN "$root" | cut -f 1)
sed -e "s/@VERSION@/$version/" -e "s/@ARCHITECTURE@/$architecture/" -e "s/@MAINTAINER@/$maintainer/" \
    -e "s/@SIZE@/$size/" -e "s/@GLIBC@/$(needed_glibc "$root")/" "$here/debian/control" >"$root/DEBIAN/control"
for script in preinst postinst prerm postrm; do
    sed -e "/@COMMON@/{r $here/scripts/common.sh" -e 'd}' "$here/debian/$script" >"$root/DEBIAN/$script"
    chmod 755 "$root/DEBIAN/$script"
done
(cd "$root" && find etc -type f -printf '/%p\n' | sort) >"$root/DEBIAN/conffiles"
(cd "$root" && find usr -type f -print0 | sort -z | xargs -0 md5sum) >"$root/DEBIAN/md5sums"
echo 'interest-noawait /usr/sbin/logrotate' >"$root/DEBIAN/triggers"
chmod 644 "$root"/DEBIAN/{control,conffiles,md5sums,triggers}
# Tests and benchmarks install the one package in this folder.
rm -f "$folder"/ha-appliance_*_"$architecture".deb
dpkg-deb --root-owner-group "-Z${PACKAGE_COMPRESSION:-xz}" --build "$root" \
    "$folder/ha-appliance_${version}_$architecture.deb" >/dev/null
