#!/usr/bin/env bash
# install.sh [COMMIT] : builds a release, or those that tests install, from the repository's history into
# artifacts/releases/COMMIT. A release never changes, so all clones share its build through the user's cache.
set -euo pipefail
repository=$(cd "$(dirname "$0")/../.." && pwd)
releases=$repository/artifacts/releases
cache=${XDG_CACHE_HOME:-$HOME/.cache}/ha-appliance/releases

# install_dotnet_10 FOLDER : the releases up to 0.4.0 need .NET 10, whose runtime their packages contain.
install_dotnet_10() {
    local create=(micromamba create --yes --quiet --override-channels --channel conda-forge --prefix)
    if ! command -v micromamba >/dev/null; then
        echo "$0: error: micromamba was not found; install it, because earlier releases need its .NET 10" >&2
        exit 2
    fi
    # Apart, because conda-forge's SDK and its ASP.NET Core require different patches of the runtime.
    "${create[@]}" "$1/sdk" 'dotnet-sdk>=10.0.400,<11'
    "${create[@]}" "$1/web" dotnet-aspnetcore=10
    export DOTNET_ROOT=$1/sdk/lib/dotnet
    cp -an "$1/web/lib/dotnet/." "$(dirname "$(readlink -f "$(command -v dotnet)")")"/*.txt "$DOTNET_ROOT"
    PATH=$DOTNET_ROOT:$PATH
}

if [ $# -eq 0 ]; then
    # The previous release, and the one before it, whose nodes are refused.
    for commit in d9006713 ec1721ea; do bash "$0" "$commit"; done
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
    install_dotnet_10 "$source/artifacts/dotnet"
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
