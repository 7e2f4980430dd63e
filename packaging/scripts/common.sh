# Shared by the scripts of both packages, and put into each of them when they are made.

# systemd runs this host; not so in a container, a chroot, or an installer.
has_systemd() {
    [ -d /run/systemd/system ]
}

is_active() {
    has_systemd && systemctl --quiet is-active "$1"
}

# The nodes of the running agent, one a line. The JSON of a node begins with its name, and ends with its links.
nodes_of_agent() {
    timeout 20 ha-agent status --json 2>/dev/null | tr -d ' \n' | sed 's/{"name":"/\n/g' |
        sed -n '/"isLocal":/{s/"links":.*//; p}'
}

# Prints the nodes that must be upgraded to 0.5.0 first: this one if it is older and has peers, or those that its agent
# has refused.
find_older_nodes() {
    nodes=$(nodes_of_agent)
    installed=$(ha-agent version | cut -d ' ' -f 2)
    if printf '0.5.0\n%s\n' "$installed" | sort -C -V; then
        echo "$nodes" | grep '"needsUpgrade":true'
    elif echo "$nodes" | grep '"isLocal":false' | grep -Eqv '"product":"(heartbeat|keepalived)"'; then
        echo "$nodes" | grep '"isLocal":true'
    fi | cut -d '"' -f 1
}

# Before anything is unpacked: the new agent would exit when it hears an older node.
refuse_older_cluster() {
    is_active ha-agent.service || return 0
    older=$(find_older_nodes)
    [ -n "$older" ] || return 0
    {
        echo "ha-appliance: nothing was changed, because these nodes run a release before 0.5.0:" $older
        echo "ha-appliance: upgrade every node to 0.5.0 first. Or stop ha-agent on all nodes, upgrade each, and start" \
            "them again; the stored data of every release is kept."
    } >&2
    exit 1
}

# .NET needs x86-64-v2, and the new programs would not start. Other architectures have no line "flags".
refuse_older_processor() {
    flags=$(grep -s -m 1 '^flags' /proc/cpuinfo) || return 0
    for flag in cx16 popcnt ssse3 sse4_1 sse4_2; do
        case "$flags " in *" $flag "*) continue ;; esac
        {
            echo "ha-appliance: nothing was changed, because this processor lacks $flag, a part of x86-64-v2."
            echo "ha-appliance: give a virtual machine the CPU type x86-64-v2 or host instead of kvm64 or qemu64."
        } >&2
        exit 1
    done
}

# Members of the group ha may move services: operators and ha-api, nobody else.
make_users() {
    getent group ha >/dev/null || groupadd --system ha
    getent passwd ha-api >/dev/null || useradd --system --gid ha --home-dir /var/lib/ha-api --no-create-home \
        --shell /usr/sbin/nologin --comment 'HaAppliance API' ha-api
    getent passwd ha-web >/dev/null || useradd --system --user-group --home-dir /var/lib/ha-web --no-create-home \
        --shell /usr/sbin/nologin --comment 'HaAppliance dashboard' ha-web
    getent passwd ha-witness >/dev/null || useradd --system --user-group --home-dir /var/lib/ha-witness \
        --no-create-home --shell /usr/sbin/nologin --comment 'HaAppliance witness' ha-witness
}

# No service is started here: only an operator may decide that this host takes a virtual IP.
after_first_install() {
    if [ -e /etc/ha.d/ha.cf ]; then
        echo "ha-appliance: /etc/ha.d contains a cluster configuration. It is unchanged, and no service is started."
        verdict='accepts it'
        findings=$(ha-agent check-config 2>&1) || verdict='reports errors'
        echo "ha-appliance: 'ha-agent check-config' $verdict:"
        echo "$findings" | head -n 20 | sed 's/^/    /'
        echo "ha-appliance: to migrate one node at a time, see" \
            "/usr/share/doc/ha-appliance/getting-started/migrating-from-heartbeat.md"
    elif [ -s /etc/keepalived/keepalived.conf ]; then
        echo "ha-appliance: keepalived is unchanged. To migrate, begin with: ha-agent setup --from-keepalived --dry-run"
    else
        echo "ha-appliance: no cluster is configured yet. Begin with: ha-agent setup"
    fi
}

# Programs that were put in place by hand may have brought units of their own, which count more than the package's.
name_foreign_units() {
    for unit in ha-agent ha-api ha-web; do
        if [ -f "/etc/systemd/system/$unit.service" ]; then
            echo "ha-appliance: /etc/systemd/system/$unit.service overrides the package's unit." \
                "Remove it, unless you changed it on purpose (/usr/share/doc/ha-appliance/operating/upgrading.md)"
        fi
    done
}

# An administrator forbids restarts by packages with a policy-rc.d that exits with 101 (Debian Policy 9.3.3).
needs_restart() {
    is_active "$1" || return 1
    policy=0
    [ ! -x /usr/sbin/policy-rc.d ] || /usr/sbin/policy-rc.d "$1" restart || policy=$?
    [ "$policy" -eq 101 ] || return 0
    echo "ha-appliance: policy-rc.d forbids the restart of $1, so the old version keeps running until you restart it."
    return 1
}

# What runs goes on with the new programs. The agent is replaced while its services run on: no peer notices.
after_upgrade() {
    if needs_restart ha-agent.service; then
        TERM=dumb ha-agent restart || echo "ha-appliance: the old agent keeps running; fix the error above, then run: ha-agent restart"
    elif has_systemd && systemctl --quiet is-failed ha-agent.service; then
        echo "ha-appliance: the agent has failed earlier, and is not running. Start it with: systemctl start ha-agent"
    fi
    for unit in ha-api.service ha-web.service ha-witness.service; do
        if needs_restart "$unit"; then
            systemctl restart "$unit" || true
        fi
    done
}

before_removal() {
    has_systemd || return 0
    systemctl disable --now ha-drill.timer ha-reboot.timer ha-reboot.service ha-setup.service 2>/dev/null || true
    systemctl stop ha-settings.service ha-witness.service || true
    # The agent hands its services over before it ends.
    systemctl stop ha-web.service ha-api.service || true
    systemctl stop ha-agent.service || true
    if [ -s /var/lib/ha-appliance/handed-over ]; then
        echo "ha-appliance: the cluster has disabled these units; run 'systemctl enable' to start them at boot:" \
            $(cat /var/lib/ha-appliance/handed-over)
    fi
}
