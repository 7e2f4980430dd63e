#!/usr/bin/env bash
# core.sh COMMIT : builds only Ha.Core of a release, into artifacts/releases/core-COMMIT.
set -euo pipefail
repository=$(cd "$(dirname "$0")/../.." && pwd)
target=$repository/artifacts/releases/core-$1
[ ! -e "$target/Ha.Core.dll" ] || exit 0

source=$(mktemp -d)
trap 'rm -rf "$source"' EXIT
git -C "$repository" archive "$1" | tar -x -C "$source"
dotnet build "$source/Ha.Core" --output "$target" --verbosity quiet --disable-build-servers \
    -p:RunAnalyzers=false -p:NuGetAudit=false -p:TreatWarningsAsErrors=false
