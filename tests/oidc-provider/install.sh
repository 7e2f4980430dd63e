#!/bin/bash
# Installs the OpenID Connect provider of the dashboard's tests in artifacts/oidc-provider.
set -euo pipefail

source=$(cd "$(dirname "$0")" && pwd)
target=$source/../../artifacts/oidc-provider
mkdir -p "$target"
cp "$source/provider.mjs" "$target/"
if cmp -s "$source/package-lock.json" "$target/installed.json"; then exit 0; fi
cp "$source/package.json" "$source/package-lock.json" "$target/"
(cd "$target" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error)
cp "$source/package-lock.json" "$target/installed.json"
