# Measures the CPU time of the steps of a test run. Sourced by test.sh.
# A control group also counts daemons, and processes that end with their namespace; wait(2) reports neither.
# shellcheck shell=bash

cpu_groups=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET || true)
cpu_groups=${cpu_groups:+$cpu_groups$(sed -n 's/^0:://p' /proc/self/cgroup)/ha-test-$$}

# charged_to NAME COMMAND... : runs a command in a subshell, and adds its CPU time to that of NAME. Needs root for that.
charged_to() (
    if [ -n "$cpu_groups" ] && mkdir -p "$cpu_groups/$1" 2>/dev/null; then
        echo "$BASHPID" >"$cpu_groups/$1/cgroup.procs"
    fi
    "${@:2}"
)

# cpu_seconds [NAME] : the CPU time of NAME, or of all steps; '-' if it was not measured.
cpu_seconds() {
    local statistics=$cpu_groups/${1:-}/cpu.stat
    if [ -n "$cpu_groups" ] && [ -f "$statistics" ]; then
        awk '$1 == "usage_usec" { printf "%.0f", $2 / 1e6 }' "$statistics"
    else
        printf -- -
    fi
}

# Returns the processes that are left, such as the compiler's server, to this script's control group.
remove_cpu_groups() {
    local process
    [ -d "$cpu_groups" ] || return 0
    find "$cpu_groups" -name cgroup.procs -exec cat {} + | while read -r process; do
        echo "$process" 2>/dev/null >"$cpu_groups/../cgroup.procs" || true
    done
    find "$cpu_groups" -depth -type d -exec rmdir {} + 2>/dev/null || true
}
