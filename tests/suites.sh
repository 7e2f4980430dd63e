# Prepares, runs and reports the suites in $suites. $tier selects their tests; see $filters. Sourced by test.sh.
# shellcheck shell=bash disable=SC2154,SC2034
# shellcheck source=tests/cpu-time.sh
. tests/cpu-time.sh

declare -A projects=([core]=Ha.Core.Tests [policy]=Ha.Policy.Tests [simulation]=Ha.Simulation.Tests [api]=Ha.Api.Tests
    [web]=Ha.Web.Tests [agent]=Ha.Agent.Tests [end-to-end]=Ha.EndToEnd.Tests [packages]=Ha.Packages.Tests
    [machines]=Ha.Machines.Tests)
usual_suites=(core policy simulation api web agent end-to-end)
# These only compute, so they run at idle priority beside the others, which mostly wait.
computing_suites=(core policy simulation)

# The categories are explained in tests/Shared/Category.cs. 'rest' complements the gate, and 'extended' complements CI.
# Both repeat the property tests with more input.
declare -A filters=([gate]='(Category!=Ci&Category!=Extended&Category!=Benchmark)|Category=Smoke'
    [ci]='(Category!=Extended&Category!=Benchmark)|Category=Smoke|Category=Ci'
    [rest]='(Category=Extended&Category!=Smoke&Category!=Benchmark)|Category=Ci|Category=Property'
    [extended]='(Category=Extended&Category!=Smoke&Category!=Ci&Category!=Benchmark)|Category=Property'
    [whole]='Category!=Benchmark')
share=1/1
# A suite that hangs fails after this time.
declare -A limits=([core]=45m [policy]=45m [simulation]=60m [api]=15m [web]=30m [agent]=40m [end-to-end]=45m
    [packages]=60m [machines]=120m)

results=$root/artifacts/test-results
native_compiler=
passed=0
failed=0

# selected SUITE... : whether this run includes at least one of them.
selected() {
    local suite
    for suite in "$@"; do
        if [[ " ${suites[*]} " == *" $suite "* ]]; then return; fi
    done
    return 1
}

# Whether the tests with many seeds, or much input, are part of this run.
is_long() {
    [ "$tier" != gate ] && [ "$tier" != ci ]
}

install_applications() {
    need_packages apache2-bin curl docker-registry git haproxy iproute2 jq libapache2-mod-php mariadb-client-core \
        mariadb-server-core nginx-light openssl php-mysql python3-boto3 skopeo wordpress \
        wordpress-theme-twentytwentythree
    step "installing Gitea, MinIO and oauth2-proxy" tests/applications.sh
}

install_tools() {
    local names=() has_providers=0
    if [ "$tier" = gate ]; then
        if selected end-to-end; then need_packages "${lab_packages[@]}" curl; fi
        return
    fi
    if selected agent end-to-end; then
        names+=(conntrack cluster-glue curl e2fsprogs etcd-server fence-agents haproxy heartbeat iproute2 ipmitool iputils-arping
            iputils-ping ipvsadm keepalived kmod ldirectord libxml2-utils nfs-kernel-server nftables nginx-light
            openipmi openssl procps psmisc python3 python3-grpcio resource-agents snmp socat systemd util-linux)
    fi
    if selected packages; then
        # The last line is what package.sh needs: two builds side by side cannot both call apt.
        names+=("${lab_packages[@]}" "${server_packages[@]}" containernetworking-plugins heartbeat iptables kmod
            mmdebstrap nginx-light openssl podman podman-compose resource-agents runc socat
            ansible-core fence-agents ipmitool keepalived openipmi psmisc python3-aiosmtpd python3-apt ufw wrk
            binutils git lowdown man-db rpm)
    fi
    if selected machines; then
        names+=(cpio e2fsprogs iproute2 mmdebstrap openipmi qemu-system-x86 qemu-utils systemd util-linux xz-utils)
    fi
    if selected agent end-to-end machines packages; then names+=(gcc zlib1g-dev); fi
    if selected agent end-to-end packages; then names+=(bird2 dnsmasq-base frr lego pebble rclone); fi
    if selected end-to-end && is_long; then
        names+=(iptables mariadb-client-core mariadb-server-core patroni postgresql python3-etcd python3-psycopg2)
    fi
    if selected agent; then
        names+=(apache2-bin mariadb-client-core mariadb-server-core postgresql python3-pyftpdlib redis-server)
        names+=(apt-utils gnupg)
    fi
    if selected api; then names+=(prometheus python3-aiosmtpd rsyslog); fi
    if selected policy; then names+=(pacemaker-cli-utils); fi
    if selected web end-to-end packages; then names+=(chromium-headless-shell); fi
    if selected web; then names+=(systemd); fi
    if selected agent packages && is_long; then has_providers=1; fi
    if selected web agent packages; then need_node; fi
    need_packages "${names[@]}"
    if selected web packages; then step "installing the OpenID Connect provider" tests/oidc-provider/install.sh; fi
    if selected packages; then step "installing oauth2-proxy" tests/oauth2-proxy.sh; fi
    if ((has_providers)); then step "installing the mocks of cloud providers" tests/cloud-providers.sh; fi
    if selected agent && is_long; then install_applications; fi
}

# apt mostly waits for the network and the disk, so it runs beside the compiler.
build_and_install() {
    local target=HaAppliance.sln installer code=0
    if [ "$tier" = gate ]; then target=tests/gate.slnf; fi
    if [ ${#suites[@]} -eq 1 ] && selected core policy simulation api web; then target=tests/${projects[${suites[0]}]}; fi
    charged_to tools install_tools &
    installer=$!
    step_log=$results/build.log step "building with analyzers" \
        charged_to build compile build "$target" -c Release || code=$?
    wait "$installer" || code=$?
    if [ "$code" -eq 0 ] && [ "$target" = HaAppliance.sln ]; then
        charged_to build publish_programs --no-build || code=$?
    fi
    return "$code"
}

# The native compiler uses little more than one processor, so it runs beside the suites that do not need the agent.
start_native_agent() {
    [ "$tier" != gate ] && selected agent end-to-end machines packages || return 0
    charged_to native publish_native ha-agent >/dev/null &
    native_compiler=$!
    export HA_LAB_NATIVE=ha-agent
}

# prepare SUITE : waits for the programs that it runs, or builds them.
prepare() {
    case "$1" in agent | end-to-end | machines | packages) ;; *) return ;; esac
    if [ -n "$native_compiler" ]; then
        echo "[$(elapsed)] waiting for the native ha-agent"
        wait "$native_compiler" || return
        native_compiler=
    fi
    if [ "$1" = packages ]; then
        PACKAGE_COMPRESSION=none step "building the packages" charged_to native ./package.sh
    elif [ "$1" = end-to-end ] && [ "$tier" != gate ]; then
        charged_to native publish_native ha-api ha-web && HA_LAB_NATIVE="ha-agent ha-api ha-web"
    fi
}

# classes_of_share PROJECT FILTER : a filter for every Nth test class, beginning with the Kth; $share is K/N.
classes_of_share() {
    dotnet test "artifacts/bin/$1/release/$1.dll" --nologo --list-tests --filter "$2" |
        sed -n 's/^    \([^( ]*\.\)[^.(]*\((.*\)\{0,1\}$/FullyQualifiedName~\1/p' | LC_ALL=C sort -u |
        sed -n "${share/\//\~}p" | paste -sd'|'
}

# run SUITE [WRAPPER...] : leaves its output, its results, and its exit code and duration in $results.
run() {
    local suite=$1 began=$SECONDS code=0 project=${projects[$1]} profiled=0 filter=${filters[$tier]}
    # CI runs no test of the machines, and the gate none of the agent or the policy.
    if [ "$suite" = machines ] || [[ "$suite $tier" =~ ^(agent|policy)\ rest$ ]]; then filter=${filters[whole]}; fi
    if [ "$share" != 1/1 ]; then filter="($filter)&($(classes_of_share "$project" "$filter"))"; fi
    # Profile-guided compilation pays only after some hundred seeds.
    if [ "$suite" = simulation ] && is_long; then profiled=1; fi
    # Test processes call new methods all the time. By default that postpones the optimization of hot ones for ever.
    # They also compile so much that write protection of the compiled code costs seconds.
    DOTNET_TieredPGO=$profiled DOTNET_TC_CallCountingDelayMs=0 DOTNET_TC_CallCountThreshold=0x200 \
        DOTNET_EnableWriteXorExecute=0 charged_to "$suite" "${@:2}" timeout --kill-after=30s "${limits[$suite]}" \
        dotnet test "artifacts/bin/$project/release/$project.dll" --nologo \
        --filter "$filter" --results-directory "$results" --logger "trx;LogFileName=$suite.trx" \
        --logger "console;verbosity=minimal" >"$results/$suite.log" 2>&1 || code=$?
    echo "$code $((SECONDS - began))" >"$results/$suite.end"
}

# count SUITE ATTRIBUTE : one counter of a suite's result file; empty when there is none.
count() {
    [ ! -f "$results/$1.trx" ] || sed -n "s/.*<Counters .*\\b$2=\"\\([0-9]*\\)\".*/\\1/p" "$results/$1.trx" | head -n 1
}

# slowest SUITE : its ten slowest tests, with their seconds.
slowest() {
    sed -n 's/.*<UnitTestResult .* testName="[A-Za-z.]*\.Tests\.\([^"]*\)".* duration="\([0-9:.]*\)".*/\2 \1/p' \
        "$results/$1.trx" | sed 's/&quot;/"/g' | LC_ALL=C sort -r | awk 'NR <= 10 {
            split($1, time, ":")
            printf "  %7.1f s  %.150s\n", time[1] * 3600 + time[2] * 60 + time[3], substr($0, length($1) + 2)
        }'
}

# failures SUITE : each failed test with the start of its message and its place in the source.
failures() {
    [ ! -f "$results/$1.log" ] || awk '
        /^  Failed / { print substr($0, 3, 200); lines = 0; places = 0; next }
        /^  Error Message:/ { lines = 4; places = 2; next }
        /^  Stack Trace:/ { lines = 0 }
        lines > 0 { lines--; print substr($0, 1, 240); next }
        places > 0 && sub(/^ *at .* in \/_\//, "   at ") { places--; print }' "$results/$1.log"
}

summary=()
# summarize NAME SECONDS [TEXT] : adds a line with the duration and the CPU time of a step to the summary.
summarize() {
    summary+=("$(printf '%-11s %5s s  CPU %5s s  %s' "$1" "$2" "$(cpu_seconds "$1")" "${3:-}")")
}

# add_result NAME SECONDS PASSED FAILED
add_result() {
    passed=$((passed + $3))
    failed=$((failed + $4))
    summarize "$1" "$2" "$(printf '%5d tests passed, failures: %d' "$3" "$4")"
    echo "[$(elapsed)] ${summary[-1]}"
}

# report SUITE : prints its result and adds it to the totals.
report() {
    local suite=$1 code=1 seconds=0 ok total bad
    [ ! -f "$results/$suite.end" ] || read -r code seconds <"$results/$suite.end"
    ok=$(count "$suite" passed)
    total=$(count "$suite" total)
    # A skipped test counts as failed; so does a suite that broke off after its last test, or that ran none.
    bad=$((${total:-0} - ${ok:=0}))
    if [ "$bad" -eq 0 ] && [ "$code" -ne 0 ]; then bad=1; fi
    if [ "$bad" -eq 0 ] && [ "$ok" -eq 0 ]; then bad=1; fi
    if [ "$bad" -ne 0 ] && [ -f "$results/$suite.log" ]; then cat "$results/$suite.log"; fi
    add_result "$suite" "$seconds" "$ok" "$bad"
    if [ -n "$total" ]; then slowest "$suite"; fi
}

# run_background SUITE... : with the processor time that the other suites leave.
run_background() {
    # The gate's tests tolerate load. At idle priority, it would not end on a machine that is busy with other work.
    if [ "$tier" = gate ]; then
        for suite in "$@"; do run "$suite"; done
        return
    fi
    chrt --idle --pid 0 "$BASHPID" || true
    # First, because the package suite waits for them; it reports a failure of this build itself.
    if selected packages; then charged_to releases tests/releases/install.sh || true; fi
    # The idle priority counts only within a session (autogroup), so the session needs a low priority too.
    for suite in "$@"; do
        run "$suite" setsid --wait sh -c 'echo 15 2>/dev/null >/proc/self/autogroup; exec "$@"' sh
    done
}

# end_tree PID : ends a process of this script, and all below it.
end_tree() {
    local children
    children=$(cat "/proc/$1/task/"*/children 2>/dev/null) || true
    kill "$1" 2>/dev/null || true
    for child in $children; do end_tree "$child"; done
}

run_suites() {
    local suite background=() foreground=() worker=
    need_dotnet
    if selected agent end-to-end packages machines; then need_root; fi
    if is_long; then export HA_PROPERTY_TIMES=${HA_PROPERTY_TIMES:-30}; fi
    rm -rf "$results"
    mkdir -p "$results"
    trap 'for job in $(jobs -p); do end_tree "$job"; done; remove_cpu_groups' EXIT
    if ! build_and_install; then
        echo "0 passed, 1 failed"
        exit 1
    fi
    summarize build "$SECONDS"
    summarize tools - "installed beside the build"
    start_native_agent

    for suite in "${suites[@]}"; do
        if [[ " ${computing_suites[*]} " == *" $suite "* ]]; then background+=("$suite"); else foreground+=("$suite"); fi
    done
    if [ ${#foreground[@]} -eq 0 ]; then
        foreground=("${background[@]}")
        background=()
    else
        run_background "${background[@]}" >"$results/background.log" 2>&1 &
        worker=$!
    fi
    for suite in "${foreground[@]}"; do
        if prepare "$suite"; then
            echo "[$(elapsed)] running $suite"
            run "$suite"
        fi
        report "$suite"
    done
    if [ -n "$worker" ]; then wait "$worker" || true; fi
    for suite in "${background[@]}"; do report "$suite"; done
    if [ -n "${HA_LAB_NATIVE:-}" ]; then summarize native - "the programs and packages, compiled ahead of time"; fi
    if selected packages; then summarize releases - "the previous release, unless it was cached"; fi

    echo
    # Advisories of the package registry, or the fact that it did not answer, break no build, but should be read.
    grep -ohE 'warning NU190[0-9]: .*' "$results/build.log" | sed 's/ \[[^][]*\]$//' | sort -u | head -n 40 || true
    # Repeated here, because a build server may keep only the end of the output.
    for suite in "${suites[@]}"; do failures "$suite"; done | sed -n 1,50p
    printf '%s\n' "${summary[@]}"
    printf '%-11s %5d s  CPU %5s s  details: %s\n' total "$SECONDS" "$(cpu_seconds)" "${results#"$root"/}"
    echo "$passed passed, $failed failed"
    [ "$failed" -eq 0 ]
}
