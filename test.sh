#!/usr/bin/env bash
# Builds everything and runs the tests, ring by ring. Last line: 'N passed, N failed'; exit code 0 only without failures.
#   ./test.sh                      every ring
#   ./test.sh unit                 the core's own tests: under a minute, no root, no packages
#   ./test.sh core|policy|simulation|api|web|agent|end-to-end ...
#   ./test.sh packages             makes the package and installs it on servers that run systemd; not among every ring
#   ./test.sh machines             two emulated servers: hang, panic and their watchdogs; not among every ring
#   ./test.sh troubles [--seed N] [--minutes 15] [--only KIND] [--labs N]   what happens to machines, drawn and judged in
#                                  the lab (docs/troubles.md); ./test.sh troubles --list shows the kinds
#   ./test.sh seeds [100000] [--from N]   the simulator with so many seeds
#   HA_PROPERTY_TIMES=1800 dotnet test tests/Ha.Core.Tests -c Release --filter Category=Property
#                                  an hour of property tests (docs/security.md)
set -euo pipefail
root=$(cd "$(dirname "$0")" && pwd)
cd "$root"
# shellcheck source=packaging/prepare.sh
. packaging/prepare.sh

# run_seeds [COUNT] [--from SEED] [OPTION...] : the simulator, on all processors.
run_seeds() {
    local count=100000
    if [[ "${1:-}" =~ ^[0-9]+$ ]]; then
        count=$1
        shift
    fi
    echo "building the simulator"
    dotnet build "$root/tests/Ha.Simulation" -c Release -p:Analyze=false -v quiet --nologo
    # A fifth less processor time: worlds are short-lived, and die before a collection with this much room.
    export DOTNET_GCgen0size=0x4000000
    # A tenth less again, once the runtime has counted how the code is called: that pays after some hundred seeds.
    if ((10#$count >= 1000)); then export DOTNET_TieredPGO=1; fi
    exec dotnet "$root/artifacts/bin/Ha.Simulation/release/Ha.Simulation.dll" --seeds "$count" --hours 0.1 --profile all \
        "$@"
}

case "${1:-}" in
troubles)
    shift
    need_dotnet
    if [ "${1:-}" = --list ]; then
        publish_programs "$root" ha-lab
        exec dotnet "$root/artifacts/programs/ha-lab/ha-lab.dll" troubles --list
    fi
    need_root
    need_packages curl e2fsprogs haproxy iproute2 iputils-arping iputils-ping nftables perl-base procps strace util-linux
    publish_programs "$root"
    exec dotnet "$root/artifacts/programs/ha-lab/ha-lab.dll" troubles "$@"
    ;;
seeds)
    shift
    need_dotnet
    run_seeds "$@"
    ;;
esac

all_rings=(core policy simulation api web agent end-to-end)
declare -A projects=([core]=Ha.Core.Tests [policy]=Ha.Policy.Tests [web]=Ha.Web.Tests
    [simulation]=Ha.Simulation.Tests [api]=Ha.Api.Tests [agent]=Ha.Agent.Tests [end-to-end]=Ha.EndToEnd.Tests
    [packages]=Ha.Packages.Tests [machines]=Ha.Machines.Tests)
# How long a ring may take before it counts as failed; those that run in the background also wait for the others.
declare -A limits=([core]=45m [policy]=45m [web]=30m [simulation]=60m [api]=15m [agent]=25m [end-to-end]=30m
    [packages]=40m [machines]=120m)
rings=()
for word in "${@:-all}"; do
    case "$word" in
    all) rings+=("${all_rings[@]}") ;;
    unit) rings+=(core) ;;
    *)
        if [ -z "${projects[$word]:-}" ]; then
            echo "usage: $0 [unit|${all_rings[*]// /|}]..." >&2
            exit 2
        fi
        rings+=("$word")
        ;;
    esac
done

need_dotnet
if [[ " ${rings[*]} " =~ \ (agent|end-to-end)\  ]]; then
    need_root
    need_packages cluster-glue curl e2fsprogs etcd-server fence-agents haproxy heartbeat iproute2 ipmitool iputils-arping iputils-ping \
        ipvsadm kmod ldirectord libxml2-utils nfs-kernel-server nftables nginx-light openipmi openssl procps psmisc python3 \
        resource-agents socat systemd util-linux
fi
if [[ " ${rings[*]} " =~ \ packages\  ]]; then
    need_root
    need_packages containernetworking-plugins curl haproxy heartbeat iproute2 iptables kmod mmdebstrap nftables podman \
        podman-compose resource-agents rpm runc systemd util-linux
    PACKAGE_COMPRESSION=none "$root/package.sh"
fi
if [[ " ${rings[*]} " =~ \ machines\  ]]; then
    need_root
    need_packages cpio e2fsprogs iproute2 mmdebstrap openipmi qemu-system-x86 qemu-utils systemd util-linux xz-utils
fi
if [[ " ${rings[*]} " =~ \ policy\  ]]; then
    need_packages pacemaker-cli-utils
fi
if [[ " ${rings[*]} " =~ \ (web|end-to-end)\  ]]; then
    need_packages chromium
fi

# A minute of drawn input; the unit ring is for the next minute of work, and draws less.
[[ " ${rings[*]} " == " core " ]] || export HA_PROPERTY_TIMES=${HA_PROPERTY_TIMES:-30}

started=$(date +%s)
results=$root/artifacts/test-results
rm -rf "$results"
mkdir -p "$results"
echo "building (warnings are errors)"
build_log=$results/build.log
if ! dotnet build HaAppliance.sln -c Release >"$build_log" 2>&1; then
    grep -E 'error|warning' "$build_log" | sort -u | head -n 40 >&2 || true
    echo "the build failed; all of it: $build_log" >&2
    echo "0 passed, 1 failed"
    exit 1
fi

# Those that only compute run in the background and take what the others leave of the processors.
computing=(core policy simulation)
background=()
foreground=()
for ring in "${rings[@]}"; do
    if [[ " ${computing[*]} " =~ \ $ring\  ]]; then background+=("$ring"); else foreground+=("$ring"); fi
done
if [ ${#foreground[@]} -eq 0 ]; then
    foreground=("${background[@]}")
    background=()
fi

# run RING : its tests, with what they print and how long they took under $results.
run() {
    local ring=$1 began code=0
    began=$(date +%s)
    timeout --kill-after=30s "${limits[$ring]}" dotnet test "tests/${projects[$ring]}" -c Release --no-build --nologo \
        --results-directory "$results" --logger "trx;LogFileName=$ring.trx" --logger "console;verbosity=minimal" \
        >"$results/$ring.log" 2>&1 || code=$?
    echo "$code $(($(date +%s) - began))" >"$results/$ring.end"
}

passed=0
failed=0
# count RING ATTRIBUTE : one counter of a ring's result file; empty when there is none.
count() {
    [ ! -f "$results/$1.trx" ] || sed -n "s/.*<Counters .*\\b$2=\"\\([0-9]*\\)\".*/\\1/p" "$results/$1.trx" | head -n 1
}
# tell RING : how it ended.
tell() {
    local ring=$1 code=1 seconds=0 ok total bad
    [ ! -f "$results/$ring.end" ] || read -r code seconds <"$results/$ring.end"
    echo "ring $ring: tests/${projects[$ring]}"
    ok=$(count "$ring" passed)
    total=$(count "$ring" total)
    if [ -z "$total" ] || [ "$total" -eq 0 ]; then
        echo "  the ring did not run (exit code $code):"
        tail -n 30 "$results/$ring.log" || true
        failed=$((failed + 1))
        return
    fi
    # Whatever has not passed has failed: a skipped test too, and a run that broke off after its last test.
    bad=$((total - ok))
    if [ "$code" -ne 0 ] && [ "$bad" -eq 0 ]; then
        bad=1
    fi
    if [ "$bad" -ne 0 ]; then
        cat "$results/$ring.log"
    fi
    passed=$((passed + ok))
    failed=$((failed + bad))
    echo "  $ok passed, $bad failed in $seconds s"
}

computers=
if [ ${#background[@]} -gt 0 ]; then
    (
        chrt --idle --pid 0 "$BASHPID" || true
        for ring in "${background[@]}"; do run "$ring"; done
    ) >"$results/background.log" 2>&1 &
    computers=$!
    # Whatever it is doing ends with this script.
    trap 'pkill -P "$computers" || true; kill "$computers" 2>/dev/null || true' EXIT
fi
if [[ " ${rings[*]} " =~ \ (agent|end-to-end|machines)\  ]]; then
    if ! publish_programs "$root" ha-agent ha-api ha-web >"$results/publish.log" 2>&1; then
        tail -n 40 "$results/publish.log" >&2
        echo "the programs cannot be published; all of it: $results/publish.log" >&2
        echo "0 passed, 1 failed"
        exit 1
    fi
fi
for ring in "${foreground[@]}"; do
    run "$ring"
    tell "$ring"
done
if [ -n "$computers" ]; then
    # Nobody is left who needs the processors more.
    wait "$computers" || true
    trap - EXIT
    for ring in "${background[@]}"; do tell "$ring"; done
fi
echo "everything took $(($(date +%s) - started)) s; details: ${results#"$root"/}"
echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
