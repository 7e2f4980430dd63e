# Shared by the first processes of the demo's containers. Sourced, not run.
# shellcheck shell=bash disable=SC2034

# compose.yaml has the same subnet.
network=10.77.1
vip=$network.100
declare -A address=([gateway]=$network.2 [s1]=$network.202 [s2]=$network.203)

# A volume of all containers.
shared=/etc/ha-appliance
lib=/usr/lib/ha-appliance
export DOTNET_EnableDiagnostics=0
# The engine may pass on the host's proxy, which cannot reach the demo's network.
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY

# The first process of a container ignores signals that it has no handler for.
trap 'exit 0' TERM INT

ha_lab() {
    DOTNET_ROOT=$lib/dotnet /opt/demo/ha-lab/ha-lab "$@"
}

# wait_for DESCRIPTION COMMAND... : repeats the command until it succeeds, or exits after five minutes.
wait_for() {
    local deadline=$((SECONDS + 300)) output
    until output=$("${@:2}" 2>&1); do
        if [ "$SECONDS" -ge "$deadline" ]; then
            echo "Timed out waiting for $1. $output" >&2
            echo "See 'docker compose logs s1 s2'. To start over: docker compose down --volumes" >&2
            exit 1
        fi
        sleep 1
    done
}

# The engine's address can change with each start, and podman-compose 1.0 rejects ipv4_address.
add_fixed_address() {
    local own=${address[$HOSTNAME]}
    ip address replace "$own/24" dev eth0
    ip route replace "$network.0/24" dev eth0 src "$own"
}
