#!/usr/bin/env bash
# rpm.sh TREE VERSION FOLDER : builds FOLDER/ha-appliance-VERSION.ARCHITECTURE.rpm from TREE. Called by package.sh.
# PACKAGE_COMPRESSION=none speeds up the build, for tests.
set -euo pipefail
tree=$1 version=$2 folder=$3
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=packaging/glibc.sh
. "$here/glibc.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

architecture=$(uname -m)
root=$work/root
cp -a "$tree" "$root"
mkdir -p "$root/usr/share/zsh/site-functions"
mv "$root"/usr/share/zsh/vendor-completions/* "$root/usr/share/zsh/site-functions/"
rmdir "$root/usr/share/zsh/vendor-completions"
# SELinux labels /usr/lib as libraries, and systemd starts a program from there in its own confined domain. Links keep
# the paths that the units, the Debian package and operators' scripts use.
mkdir -p "$root/usr/libexec"
mv "$root/usr/lib/ha-appliance" "$root/usr/libexec/"
for program in ha-agent ha-witness ha-api/ha-api ha-web/ha-web; do
    mkdir -p "$(dirname "$root/usr/lib/ha-appliance/$program")"
    ln -sr "$root/usr/libexec/ha-appliance/$program" "$root/usr/lib/ha-appliance/$program"
done
(cd "$root" && find etc -type f -printf '%%config(noreplace) "/%p"\n' &&
    find usr \( -type f -o -type l \) -printf '"/%p"\n' &&
    find usr/{lib,libexec,share/doc}/ha-appliance -type d -printf '%%dir "/%p"\n') | sort >"$work/files"
payload=w6.xzdio
[ "${PACKAGE_COMPRESSION:-}" != none ] || payload=w1.gzdio
sed -e "s/@VERSION@/$version/" -e "s/@PAYLOAD@/$payload/" -e "s/@GLIBC@/$(needed_glibc "$tree")/" -e "s|@ROOT@|$root|" \
    -e "/@COMMON@/{r $here/scripts/common.sh" -e 'd}' -e "/@FILES@/{r $work/files" -e 'd}' \
    "$here/rpm/ha-appliance.spec" >"$work/ha-appliance.spec"
if ! rpmbuild -bb --target "$architecture" --define "_topdir $work/rpm" --define "_rpmdir $work" \
    --define '_build_name_fmt ha-appliance-%%{VERSION}.%%{ARCH}.rpm' "$work/ha-appliance.spec" >"$work/log" 2>&1; then
    cat "$work/log" >&2
    exit 1
fi
rm -f "$folder"/ha-appliance-*."$architecture".rpm
mv "$work/ha-appliance-$version.$architecture.rpm" "$folder/"
