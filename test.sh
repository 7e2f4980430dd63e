#!/usr/bin/env bash
# Builds the code and runs the tests (docs/internals/testing.md). The last line is 'N passed, N failed'.
#   ./test.sh                      the gate: the tests of 'dotnet test' and a real cluster, within 8 minutes
#   ./test.sh unit                 the gate's tests of Ha.Core; needs no root
#   ./test.sh ci                   what CI runs: also the agent, Chromium, more clusters and the installed package
#   ./test.sh release [PART... | --next | --summary]
#                                  every check that CI leaves out; it repeats only the parts whose code has changed
#   ./test.sh extended SUITE [K/N] the tests of a suite that CI does not run, or the Kth of N shares of its classes
#   ./test.sh debian13             CI's tests of the package, on hosts with Debian 13
#   ./test.sh releases             builds the previous release, which the upgrade tests install
#   ./test.sh full                 every test that needs no virtual machine, the package included
#   ./test.sh full --skip-gate     the same, without the tests that the gate runs
#   ./test.sh SUITE...             whole suites: core, policy, simulation, api, web, agent, end-to-end (these seven
#                                  together: all), packages (systemd hosts), machines (virtual machines)
#   ./test.sh faults [--seed N] [--minutes 15] [--only KIND] [--topology NAME] [--labs N] [--list]
#   ./test.sh faults --guarantees all [--seed N] [--minutes 15]
#   ./test.sh faults --majority witness,three [--seed N] [--minutes 15]
#                                  random faults on a real cluster (docs/internals/fault-injection.md)
#   ./test.sh seeds [100000] [--from N]
#                                  the simulator with that many seeds (docs/internals/simulation-testing.md)
#   ./test.sh model [2000] [--from N]
#                                  that many generated sets of services, on the installed HAProxy and on Debian 13's
#   ./test.sh leaks [2000] [--from N]
#                                  the same with protected paths, real servers, and many spellings of each request
#   ./test.sh runtime [800] [--from N]
#                                  that many series of changes without a reload, compared with a reload
#   ./test.sh merges [20000] [--from N]
#                                  that many seeds of changes during partitions, crashes and full disks
#   ./test.sh mutations [1000] [--from N]
#                                  that many mistyped changes, rehearsed with HAProxy under a client's traffic
#   ./test.sh keepalived [200] [--from N]
#                                  that many generated pairs, whose owners are compared with keepalived's
#   ./test.sh reachability [100] [--from N]
#                                  that many firewalls and network changes on each of three installed clusters
#   ./test.sh applications         WordPress, Gitea and four more behind a default HTTPS service; needs micromamba
#   ./test.sh oldest-sdk           builds the last commit with the oldest SDK that global.json accepts; needs micromamba
#   ./test.sh golden               rewrites the golden files of the messages and the generated reference pages
# Exit codes: 0 all tests passed, 1 a test or the build failed, 2 usage.
set -euo pipefail
root=$(cd "$(dirname "$0")" && pwd)
cd "$root"
# shellcheck source=packaging/prepare.sh
. packaging/prepare.sh
# shellcheck source=tests/suites.sh
. tests/suites.sh
# shellcheck source=tests/release.sh
. tests/release.sh

usage() {
    sed -n '2,/^set /s/^# \{0,1\}//p' "$0"
}

# run_seeds [COUNT] [--from SEED] [OPTION...] : the simulator, on all processors.
run_seeds() {
    local count=100000
    if [[ "${1:-}" =~ ^[0-9]+$ ]]; then
        count=$1
        shift
    fi
    need_dotnet
    step "building the simulator" compile build tests/Ha.Simulation -c Release -p:Analyze=false
    # A fifth less processor time: worlds are short-lived, and die before a collection with this much room.
    export DOTNET_GCgen0size=0x4000000
    # A tenth less again, once the runtime has counted how the code is called: that pays after some hundred seeds.
    if ((10#$count >= 1000)); then export DOTNET_TieredPGO=1; fi
    exec dotnet artifacts/bin/Ha.Simulation/release/Ha.Simulation.dll --seeds "$count" --hours 0.1 --profile all "$@"
}

# run_model TEST SEEDS [COUNT] [--from SEED] : a test of generated services, on two versions of HAProxy side by side.
# By default, it runs 100 times its usual number of SEEDS.
run_model() {
    local count=$((100 * $2)) from=1 times binary newer run runs=() bad=0
    read_seeds "${@:3}"
    times=$(((count + $2 - 1) / $2))
    need_dotnet
    need_root
    need_packages apache2-bin haproxy iproute2 mmdebstrap nginx-light
    need_node
    newer=$(tests/debian13.sh)/haproxy
    step "building the tests" compile build tests/Ha.Agent.Tests -c Release -p:Analyze=false
    for binary in /usr/sbin/haproxy "$newer"; do
        "$binary" -v | sed -n 1p
        HAPROXY=$binary HA_PROPERTY_FROM=$from HA_PROPERTY_TIMES=$times \
            run_tests $((times * 60 + 300)) Ha.Agent.Tests "$1" &
        runs+=($!)
    done
    for run in "${runs[@]}"; do wait "$run" || bad=$((bad + 1)); done
    echo "$((2 - bad)) passed, $bad failed"
    exit $((bad > 0))
}

# read_seeds [COUNT] [--from SEED] : sets the caller's $count and $from.
read_seeds() {
    if [[ "${1:-}" =~ ^[1-9][0-9]*$ ]]; then
        count=$1
        shift
    fi
    if [ $# -eq 2 ] && [ "$1" = --from ] && [[ "$2" =~ ^[0-9]+$ ]]; then from=$2
    elif [ $# -gt 0 ]; then usage >&2 && exit 2; fi
}

# exit_with_result COMMAND... : reports the command as one test.
exit_with_result() {
    if "$@"; then echo "1 passed, 0 failed" && exit 0; fi
    echo "0 passed, 1 failed"
    exit 1
}

# run_mutations [COUNT] [--from SEED] : the seeded test of rehearsals. It mostly waits, so four parts run side by side.
run_mutations() {
    local count=1000 from=1 times part run runs=() bad=0
    read_seeds "$@"
    times=$(((count + 79) / 80))
    need_dotnet
    need_root
    step "building the tests" compile build tests/Ha.Agent.Tests -c Release -p:Analyze=false
    for part in 0 1 2 3; do
        HA_PROPERTY_FROM=$((10#$from + part * times * 20)) HA_PROPERTY_TIMES=$times \
            run_tests $((times * 60 + 300)) Ha.Agent.Tests MutationTests &
        runs+=($!)
    done
    for run in "${runs[@]}"; do wait "$run" || bad=$((bad + 1)); done
    echo "$((4 - bad)) passed, $bad failed"
    exit $((bad > 0))
}

# run_merges [COUNT] [--from SEED] : the seeded test of acknowledged changes, on all processors.
run_merges() {
    local count=20000 from=1
    read_seeds "$@"
    need_dotnet
    step "building the tests" compile build tests/Ha.Agent.Tests -c Release -p:Analyze=false
    # As for the simulator, these two settings save processor time.
    HA_MERGE_FROM=$from HA_MERGE_SEEDS=$count DOTNET_GCgen0size=0x4000000 DOTNET_TieredPGO=1 \
        exit_with_result run_tests $((count + 300)) Ha.Agent.Tests MergeFaultTests
}

# run_pairs [COUNT] [--from SEED] : generated pairs against keepalived, eight for each processor at a time.
run_pairs() {
    local count=200 from=1
    read_seeds "$@"
    need_dotnet
    need_root
    need_packages iproute2 iputils-ping keepalived nftables procps util-linux
    step "building the tests" compile build tests/Ha.EndToEnd.Tests -c Release -p:Analyze=false
    publish_native ha-agent
    HA_LAB_NATIVE=ha-agent HA_PAIRS_FROM=$from HA_PAIRS=$count HA_PAIRS_AT_ONCE=$((8 * $(nproc))) \
        exit_with_result run_tests $((count * 30 + 300)) Ha.EndToEnd.Tests GeneratedPairTests \
        --logger "console;verbosity=detailed"
}

# run_reachability [COUNT] [--from SEED] : by default, the whole matrix.
run_reachability() {
    local count=100 from=1
    read_seeds "$@"
    need_dotnet
    need_root
    need_packages "${lab_packages[@]}" "${server_packages[@]}" ufw
    step "building the tests" compile build tests/Ha.Packages.Tests -c Release -p:Analyze=false
    PACKAGE_COMPRESSION=none step "building the package" ./package.sh --deb
    HA_REACHABILITY_FROM=$from HA_REACHABILITY_CASES=$count \
        exit_with_result run_tests $((count * 180 + 900)) Ha.Packages.Tests ReachabilityTests.SeededFaults \
        --logger "console;verbosity=detailed"
}

run_applications() {
    need_dotnet
    need_root
    install_applications
    step "building the tests" compile build tests/Ha.Agent.Tests -c Release -p:Analyze=false
    exit_with_result run_tests 30m Ha.Agent.Tests RealApplicationTests
}

run_troubles() {
    need_dotnet
    if [ "${1:-}" = --list ]; then
        publish_programs
        exec dotnet artifacts/publish/Ha.Lab/release/ha-lab.dll troubles --list
    fi
    need_root
    need_packages "${lab_packages[@]}" curl e2fsprogs perl-base strace
    use_native_lab
    # Routed pairs install the package on systemd hosts.
    if [[ " $* " =~ \ --guarantees\ [^\ ]*(all|bgp|cloud) ]]; then
        need_packages "${server_packages[@]}" bird2
        PACKAGE_COMPRESSION=none step "building the package" ./package.sh --deb
    fi
    exec dotnet "$lab" troubles "$@"
}

# Its compilers reject code that later ones accept, such as a line of a Razor code block that begins with '<'.
build_with_oldest_sdk() (
    version=$(sed -n 's/.*"version": "\([^"]*\)".*/\1/p' global.json)
    folder=$(mktemp -d)
    trap 'rm -rf "$folder"' EXIT
    if [ "$(dotnet --version 2>/dev/null)" != "$version" ]; then
        export DOTNET_ROOT=$folder/sdk/lib/dotnet PATH=$folder/sdk/lib/dotnet:$PATH
        step "installing the SDK $version" micromamba create --yes --prefix "$folder/sdk" --override-channels \
            --channel conda-forge "dotnet-sdk=$version" dotnet-aspnetcore || return
    fi
    git clone --quiet "$root" "$folder/source" || return
    step "building with the SDK $version" compile build "$folder/source" --disable-build-servers
)

update_golden_files() {
    local project
    need_dotnet
    step "building the tests" compile build HaAppliance.sln -c Release -p:Analyze=false
    for project in Ha.Core.Tests Ha.Api.Tests Ha.Agent.Tests; do
        HA_UPDATE_GOLDEN=1 step "generating with $project" \
            run_tests 10m "$project" 'GoldenFile|ReferenceTests|ReferencePageTests'
    done
    git status --short docs tests/Ha.Core.Tests/Catalog/golden
}

case "${1:-}" in
golden)
    update_golden_files
    exit
    ;;
applications) run_applications ;;
faults) run_troubles "${@:2}" ;;
keepalived) run_pairs "${@:2}" ;;
merges) run_merges "${@:2}" ;;
mutations) run_mutations "${@:2}" ;;
leaks) run_model PathLeakTests 20 "${@:2}" ;;
model) run_model ServiceOracleTests 20 "${@:2}" ;;
reachability) run_reachability "${@:2}" ;;
runtime) run_model RuntimeChangeTests 8 "${@:2}" ;;
oldest-sdk) exit_with_result build_with_oldest_sdk ;;
release)
    run_release "${@:2}"
    exit
    ;;
releases) exit_with_result tests/releases/install.sh ;;
seeds) run_seeds "${@:2}" ;;
-h | --help) usage && exit ;;
esac

case "$*" in
"") tier=gate suites=(core simulation api web end-to-end) ;;
unit) tier=gate suites=(core) ;;
ci) tier=ci suites=("${usual_suites[@]}" packages) ;;
"extended "?*)
    tier=extended suites=("$2") share=${3:-1/1}
    if [ $# -gt 3 ] || [ -z "${projects[$2]:-}" ] || ! [[ "$share" =~ ^[1-9]/[1-9]$ ]] ||
        ((${share%/*} > ${share#*/})); then usage >&2 && exit 2; fi
    ;;
debian13)
    tier=ci suites=(packages)
    need_root
    need_packages mmdebstrap
    HA_LAB_IMAGE=$(tests/debian13.sh)
    export HA_LAB_IMAGE
    ;;
full) tier=whole suites=("${usual_suites[@]}" packages) ;;
"full --skip-gate") tier=rest suites=("${usual_suites[@]}" packages) ;;
*)
    tier=whole suites=()
    for word in "$@"; do
        case "$word" in
        all) suites+=("${usual_suites[@]}") ;;
        unit) suites+=(core) ;;
        *)
            if [ -z "$word" ] || [ -z "${projects[$word]:-}" ]; then
                echo "$0: '$word' is not a suite" >&2
                usage >&2
                exit 2
            fi
            suites+=("$word")
            ;;
        esac
    done
    ;;
esac
run_suites
