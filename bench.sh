#!/usr/bin/env bash
# Runs benchmarks in the lab and prints a Markdown table. See docs/internals/benchmarks.md.
#   ./bench.sh [BENCHMARK] [--runs N] [--minutes N] [--out FILE] [--shield]
# Benchmarks, with their defaults:
#   compare     --runs 11 --minutes 10  the default: HaAppliance, keepalived and Heartbeat on equal timers. Switchover,
#                                       failures, false failovers under load, idle cost, failback; takes half an hour
#   installed   --runs 11 --minutes 1   the package with setup's defaults against Debian's keepalived, on systemd
#                                       hosts: power loss, pause, stall, HAProxy killed, switchover, memory, CPU, starts
#   majority    --runs 5                the package with a witness and on three nodes, against keepalived: power loss,
#                                       pause, stall
#   load        --runs 5                a node's CPU for a request over HTTP, HTTPS, HTTP/2 and a new TLS connection:
#                                       the package, a hand-written HAProxy, nginx, Caddy and Traefik; needs micromamba
#   clients     --runs 5                the package against keepalived: CPU and resets with many open connections
#   scale       --runs 5                the package with 50 and with 1,000 services: power loss, the dashboard's list
#   services    --runs 5                the package: changes among 500 services, routing and failure of 1,000
#   forward     --runs 5                forwarded services against the mode tcp and keepalived with conntrackd: power
#                                       losses with 10,000 connections and pgbench, new connections, a full copy
#   saturation  --minutes 10            the package at full CPU: takeovers and alerts
#   endurance   --minutes 120           the package with traffic, changes and failovers: growth of its resources
#   loss        --minutes 60            the package under 5 % packet loss: cut connections and takeovers
#   routed      --runs 5                the package with a BGP address: power loss, BIRD stopped, switchover
#   cloud       --runs 5                the package with a fake provider whose moves take 1 s: power loss, switchover
#   request-log --runs 11               the package: a search in a million requests
#   reloads                             failed requests during 100 changes and 20 ACME renewals, with wrk
#   lease       --runs 5                the active node's agent is killed or frozen, and does not recover
#   heal        --runs 20               end of a partition of 8 s: time until one owner remains, and client outage
#   dark        --runs 11               both nodes lose carrier for 10 s: carrier up to first response, and later gaps
#   fencing     --runs 50               two nodes with BMCs. Partition: surviving node, time with two owners.
#                                       Node failure: fencing confirmation to first response
#   monitors    --minutes 1             200 resources monitored every second: heartbeat delay and agent CPU
#   hold        --minutes 10            false failovers with the timers of 'ha-agent setup --fast', under busy loops,
#                                       API requests and 200 monitors per second
#   transitions --runs 1000             resource leaks after consecutive forced transitions
#   soak        --minutes 10            a mixed cluster with a real Heartbeat node
#   components [TEST]                   timing tests of the API, dashboard and virtual IPs: all, or those whose name
#                                       contains TEST
# --out also writes the table to FILE. --shield gives the lab CPU priority over other work; it requires cgroup v1 and
# must be the last argument.
set -euo pipefail
root=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=packaging/prepare.sh
. "$root/packaging/prepare.sh"
case "${1:-}" in
-h | --help)
    sed -n '2,/^set /s/^# \{0,1\}//p' "$0"
    exit
    ;;
esac
need_root
need_dotnet
if [ "${1:-}" = components ]; then
    need_packages chromium-headless-shell iproute2
    step "building the tests" compile build "$root/HaAppliance.sln" -c Release
    assemblies=()
    for project in Ha.{Agent,Api,Web}.Tests; do assemblies+=("$root/artifacts/bin/$project/release/$project.dll"); done
    exec dotnet test "${assemblies[@]}" --nologo --settings "$root/tests/all.runsettings" \
        --logger "console;verbosity=detailed" --filter "Category=Benchmark${2:+&FullyQualifiedName~$2}"
fi
case "${1:-}" in
reloads | request-log) tools=(curl lego openssl pebble wrk) ;;
load) tools=(keepalived nghttp2-client nginx-light openssl psmisc) ;;
clients | scale | services | saturation | endurance) tools=(keepalived openssl psmisc wrk) ;;
forward) tools=(conntrack conntrackd keepalived openssl postgresql psmisc wrk) ;;
installed | majority | loss) tools=(keepalived psmisc) ;;
routed | cloud) tools=(bird2) ;;
*) tools=(cluster-glue fence-agents heartbeat ipmitool keepalived openipmi psmisc python3 resource-agents rt-tests) ;;
esac
need_packages "${lab_packages[@]}" "${tools[@]}"
if [ "${1:-}" = load ]; then step "installing Caddy and Traefik" "$root/tests/proxies.sh"; fi
use_native_lab
case "${1:-}" in
installed | majority | load | clients | scale | services | forward | saturation | endurance | loss | routed | cloud | \
    request-log)
    need_packages "${server_packages[@]}" chromium-headless-shell
    PACKAGE_COMPRESSION=none step "building the package" "$root/package.sh" --deb
    ;;
esac
exec dotnet "$lab" bench "$@"
