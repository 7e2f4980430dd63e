#!/usr/bin/env bash
# Installs the applications of RealApplicationTests that Debian lacks, from conda-forge in artifacts/applications.
set -euo pipefail
target=$(cd "$(dirname "$0")/.." && pwd)/artifacts/applications

if [ -x "$target/bin/gitea" ] && [ -x "$target/bin/minio" ] && [ -x "$target/bin/oauth2-proxy" ]; then exit 0; fi
if ! command -v micromamba >/dev/null; then
    echo "$0: error: micromamba was not found; install it, or put gitea, minio and oauth2-proxy into $target/bin" >&2
    exit 2
fi
micromamba create --yes --quiet --prefix "$target" --override-channels --channel conda-forge \
    gitea=1 minio-server oauth2-proxy=7
