#!/usr/bin/env bash
# Builds the HaAppliance packages from this source tree, for this machine's architecture (x86-64 or arm64):
#   artifacts/packages/ha-appliance_VERSION_amd64.deb
#   artifacts/packages/ha-appliance-VERSION.x86_64.rpm
#   ./package.sh [--deb] [--rpm] [--check]     Default: both formats. --check also runs lintian and rpm -K.
#   ./package.sh --repository DIR              Also adds the .deb to the signed apt repository in DIR.
set -euo pipefail
caller=$PWD
root=$(cd "$(dirname "$0")" && pwd)
cd "$root"
# shellcheck source=packaging/prepare.sh
. packaging/prepare.sh
# shellcheck source=packaging/tree.sh
. packaging/tree.sh

formats=()
check=
repository=
usage() {
    sed -n '2,6s/^# \{0,1\}//p' "$root/package.sh" >&2
    exit 2
}
while [ $# -gt 0 ]; do
    case "$1" in
    --deb | --rpm) formats+=("${1#--}") ;;
    --check) check=1 ;;
    --repository)
        [[ ${2:-} == [!-]* ]] || usage
        repository=$(cd "$caller" && realpath -m -- "$2")
        shift
        ;;
    *) usage ;;
    esac
    shift
done
if [ -n "$repository" ]; then
    [[ " ${formats[*]} " == *" deb "* ]] || formats+=(deb)
    need_packages apt-utils gnupg
    packaging/repository.sh "$repository" # a missing key fails before the long build
fi
[ ${#formats[@]} -gt 0 ] || formats=(deb rpm)

need_dotnet
need_packages binutils lowdown man-db git
[[ " ${formats[*]} " =~ \ rpm\  ]] && need_packages rpm
[ -z "$check" ] || need_packages lintian

version=$(sed -n 's/.*<Version>\(.*\)<\/Version>.*/\1/p' Directory.Build.props)
# For reproducible builds, every file gets the timestamp of the commit.
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null || stat -c %Y Directory.Build.props)
export SOURCE_DATE_EPOCH
umask 022

packages=$root/artifacts/packages
tree=$root/artifacts/packaging/tree
mkdir -p "$packages"
publish_native ha-agent ha-witness ha-api ha-web
fill_tree "$root" "$tree"
for format in "${formats[@]}"; do
    "packaging/$format.sh" "$tree" "$version" "$packages"
done
if [ -n "$check" ]; then
    for package in "$packages"/ha-appliance[_-]"$version"[_.]*; do
        case "$package" in
        *.deb) lintian --fail-on error "$package" ;;
        *.rpm) rpm -K "$package" ;;
        esac
    done
fi
if [ -n "$repository" ]; then
    packaging/repository.sh "$repository" "$packages/ha-appliance_${version}_$(dpkg --print-architecture).deb"
fi
ls -l "$packages" | awk 'NR > 1 { printf "%5.1f MB  %s\n", $5 / 1000000, $9 }'
