using Ha.Lab.Hosts;

namespace Ha.Lab.Clusters;

/// <summary>
/// <c>systemctl</c> on a node, as far as it concerns <c>packaging/systemd/ha-agent.service</c>: the agent is started
/// again 100 ms after a failure, never given up, but not after exit code 0 or 6. It also starts
/// <c>ha-settings.service</c>. Nodes of the lab run no systemd.
/// </summary>
public static class ServiceControl
{
    private const string Script = """
        #!/bin/bash
        on=/run/systemd/ha-agent.on socket=/run/ha-appliance/agent.sock words=() now= property=
        step=/run/systemd/ha-settings.on
        for word in "$@"; do
            case "$word" in
            --property=*) property=${word#*=} ;;
            --now) now=1 ;;
            --*) ;;
            *) words+=("$word") ;;
            esac
        done
        agent() { cat /run/ha-appliance/agent.lock; }
        start() {
            [ ! -e $on ] || return 0
            touch $on
            rm -f $socket
            setsid bash -c 'while :; do
                /run/lab/ha-agent/ha-agent run >>/run/agent.out 2>&1
                code=$?
                if [ $code = 0 ] || [ $code = 6 ]; then break; fi
                sleep 0.1
            done; rm -f /run/systemd/ha-agent.on' >/dev/null 2>&1 </dev/null &
            while [ -e $on ] && [ ! -S $socket ]; do sleep 0.05; done
        }
        stop() {
            [ -e $on ] || return 0
            kill "$(agent)"
            while [ -e $on ]; do sleep 0.05; done
        }
        case "${words[*]}" in
        "show ha-agent.service")
            case $property in
            LoadState) echo loaded ;;
            ActiveState) if [ -e $on ]; then echo active; else echo inactive; fi ;;
            UnitFileState) echo enabled ;;
            esac ;;
        "show ha-settings.service") if [ -e $step ]; then echo active; else echo inactive; fi ;;
        "start ha-settings.service")
            touch $step
            setsid bash -c "/run/lab/ha-agent/ha-agent settings-step; rm $step" >>/run/agent.out 2>&1 </dev/null & ;;
        "show "*) [ $property != LoadState ] || echo not-found ;;
        "is-active ha-agent"*) [ -e $on ] ;;
        "kill ha-agent"*) kill -KILL "$(agent)" ;;
        "restart ha-agent"*) stop; start ;;
        "start ha-agent"*) start ;;
        "stop ha-agent"*) stop ;;
        "enable ha-agent"*) [ -z "$now" ] || start ;;
        "disable ha-agent"*) [ -z "$now" ] || stop ;;
        *) echo "the lab's systemctl does not support: $*" >&2; exit 1 ;;
        esac
        """;

    /// <summary>Gives a node that has just booted its <c>systemctl</c>, and a home of root of its own.</summary>
    public static void Install(LabNode node)
    {
        node.Write("/run/systemctl", Script, (UnixFileMode)0b111_101_101);
        node.Run("mkdir", "-p", "/run/systemd/system");
        node.Run("mount", "--bind", "/run/systemctl", "/usr/bin/systemctl");
        node.Run("mount", "-t", "tmpfs", "tmpfs", "/root");
    }
}
