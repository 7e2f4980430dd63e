#!/usr/bin/env bash
# Installs the proxies of './bench.sh load' that Debian lacks or has in old versions, from conda-forge.
set -euo pipefail
target=$(cd "$(dirname "$0")/.." && pwd)/artifacts/proxies

if [ -x "$target/bin/caddy" ] && [ -x "$target/bin/traefik" ]; then exit 0; fi
if ! command -v micromamba >/dev/null; then
    echo "$0: error: micromamba was not found; install it, or put caddy and traefik into $target/bin" >&2
    exit 2
fi
micromamba create --yes --quiet --prefix "$target" --override-channels --channel conda-forge caddy=2 traefik=3
