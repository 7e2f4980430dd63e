#!/usr/bin/env bash
# install.sh [COMMIT] : builds the package of the previous release, or of a later commit, from the repository's history
# into artifacts/releases/COMMIT. A commit names its content, so all clones share the build through the user's cache.
set -euo pipefail
repository=$(cd "$(dirname "$0")/../.." && pwd)
releases=$repository/artifacts/releases
cache=${XDG_CACHE_HOME:-$HOME/.cache}/ha-appliance/releases

commit=${1:-ea04d9aa}
# However many digits were typed: the tests look for eight.
commit=${commit:0:8}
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
    PACKAGE_COMPRESSION=none "$source/package.sh" --deb
    mv "$source/artifacts/packages" "$built"
    mv "$built" "$cache/$commit"
    rm -rf "$source"
fi
rm -rf "$target.new"
cp -a "$cache/$commit" "$target.new"
mv "$target.new" "$target"
