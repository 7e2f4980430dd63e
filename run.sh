#!/usr/bin/env bash
# Runs a demo cluster on this machine: nodes in namespaces, HAProxy, REST and dashboard. Ctrl-C stops and removes it.
#   ./run.sh [OPTION...]           start the cluster
#       --warm                     the default: the cluster that 'ha-agent setup --service haproxy' builds, with HAProxy
#                                  on every node. Three example services receive generated traffic
#       --classic                  Heartbeat's files instead: HAProxy runs only on the active node
#       --quick                    heartbeats every 100 ms and a deadtime of 400 ms; implies --classic unless --warm is
#                                  given
#       --nodes 2|3|4              number of nodes (default 2)
#       --native                   compile the programs ahead of time, as in the package; adds several minutes
#   ./run.sh exec NODE COMMAND...  run a command on a node, for example: ./run.sh exec s1 ha-agent status
#   ./run.sh kill|start|cut NODE   power a node off, boot it, or disconnect its network
#   ./run.sh heal                  restore all network links
#   ./run.sh stop                  stop the cluster from another terminal
set -euo pipefail
root=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=packaging/prepare.sh
. "$root/packaging/prepare.sh"
lab=$root/artifacts/publish/Ha.Lab/release/ha-lab.dll

usage() {
    sed -n '2,/^set /s/^# \{0,1\}//p' "$0"
}

case "${1:-}" in
-h | --help)
    usage
    exit
    ;;
exec | kill | start | cut | heal | stop)
    need_root
    need_dotnet
    if [ ! -f "$lab" ]; then
        echo "$0: the demo cluster is not running; start it with ./run.sh in another terminal" >&2
        exit 3
    fi
    exec dotnet "$lab" "$@"
    ;;
esac

# Checked here, so that a typo fails before the build.
options=()
native=
cluster=
while [ $# -gt 0 ]; do
    case "$1 ${2:-}" in
    "--quick "*) options+=(--quick) cluster=${cluster:---classic} ;;
    "--warm "* | "--classic "*) cluster=$1 ;;
    "--native "*) native=1 ;;
    "--nodes "[234])
        options+=("$1" "$2")
        shift
        ;;
    *)
        echo "$0: '$*' is not a valid command or option" >&2
        usage >&2
        exit 2
        ;;
    esac
    shift
done
if [ "$cluster" != --classic ]; then options+=(--warm); fi

need_root
need_dotnet
need_packages "${lab_packages[@]}"
if [ -n "$native" ]; then use_native_lab; else publish_programs; fi
echo "[$(elapsed)] starting the cluster"
exec dotnet "$lab" up "${options[@]}"
