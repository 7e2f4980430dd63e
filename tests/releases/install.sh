#!/usr/bin/env bash
# install.sh [COMMIT] : builds a release, or all of them, from the repository's history into artifacts/releases/COMMIT,
# with that release's own scripts. A release never changes, so all clones share its build through the user's cache.
set -euo pipefail
repository=$(cd "$(dirname "$0")/../.." && pwd)
releases=$repository/artifacts/releases
cache=${XDG_CACHE_HOME:-$HOME/.cache}/ha-appliance/releases

# This release has no package: the result is the files that its packaging/README.md puts on a node.
build_046c8d14() {
    local source=$1 target=$2 name
    # shellcheck source=packaging/prepare.sh
    . "$source/packaging/prepare.sh"
    need_dotnet
    publish_programs "$source" ha-agent ha-api
    mkdir -p "$target/usr/lib/ha-appliance" "$target/usr/sbin" "$target/etc/systemd/system"
    cp "$source/artifacts/programs/ha-agent/ha-agent" "$target/usr/lib/ha-appliance/"
    cp -r "$source/artifacts/programs/ha-api" "$target/usr/lib/ha-appliance/"
    for name in ha-agent hb_standby hb_takeover cl_status; do
        ln -s /usr/lib/ha-appliance/ha-agent "$target/usr/sbin/$name"
    done
    cp "$source"/packaging/systemd/ha-{agent,api}.service "$target/etc/systemd/system/"
    # That ha-api does not start under systemd without this, so every installation has the correction.
    sed -i 's/^RestrictAddressFamilies=.*/& AF_NETLINK/' "$target/etc/systemd/system/ha-api.service"
}

build_package() {
    local source=$1 target=$2
    PACKAGE_COMPRESSION=none "$source/package.sh" --deb
    mv "$source/artifacts/packages" "$target"
}

if [ $# -eq 0 ]; then
    for folder in "$repository"/tests/releases/*/; do bash "$0" "$(basename "$folder")"; done
    exit
fi

# However many digits were typed: the tests look for eight.
commit=${1:0:8}
target=$releases/$commit
mkdir -p "$releases" "$cache"
# test.sh starts this build early; a test that needs the release waits here until it has ended. The test may
# see another cache, because its environment is cleared, so the clone has a lock too.
if [ -z "${HA_RELEASE_LOCKED:-}" ]; then
    HA_RELEASE_LOCKED=1 exec flock --close "$target.lock" flock --close "$cache/$commit.lock" bash "$0" "$commit"
fi
[ ! -e "$target" ] || exit 0

if [ ! -e "$cache/$commit" ]; then
    if ! git -C "$repository" cat-file -e "$commit^{commit}" 2>/dev/null; then
        echo "$0: this clone has no commit $commit; run 'git fetch --unshallow'" >&2
        exit 1
    fi
    source=$releases/source-$commit
    built=$cache/$commit.new
    rm -rf "$source" "$built"
    mkdir "$source"
    git -C "$repository" archive "$commit" | tar -x -C "$source"
    # A compiler server would run at the priority of the build that started it, and would outlive this one.
    export UseSharedCompilation=false DOTNET_TieredPGO=0 DOTNET_GCgen0size=0x8000000
    if [ "$commit" = 046c8d14 ]; then build_046c8d14 "$source" "$built"; else build_package "$source" "$built"; fi
    mv "$built" "$cache/$commit"
    rm -rf "$source"
fi
rm -rf "$target.new"
cp -a "$cache/$commit" "$target.new"
mv "$target.new" "$target"
