#!/usr/bin/env bash
# Replaces the screenshots in this directory with new ones from a running cluster. Needs root.
# The overview is taken after five minutes of demo traffic.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
cd "$root"
# shellcheck source=packaging/prepare.sh
. packaging/prepare.sh
need_root
need_dotnet
need_packages ca-certificates chromium-headless-shell curl fonts-inter haproxy iproute2 iputils-arping iputils-ping \
    lego nftables openssl pebble procps systemd util-linux
step "building" compile build tests/Ha.EndToEnd.Tests -c Release
publish_programs
dotnet test artifacts/bin/Ha.EndToEnd.Tests/release/Ha.EndToEnd.Tests.dll --nologo --filter Screenshots
step "building the package tests" compile build tests/Ha.Packages.Tests -c Release
PACKAGE_COMPRESSION=none step "building the package" ./package.sh --deb
HA_SCREENSHOTS=$root/docs/images dotnet test artifacts/bin/Ha.Packages.Tests/release/Ha.Packages.Tests.dll --nologo \
    --filter GettingStartedTests.FreshCluster
