using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>The systemd unit of an HAProxy: its command line, its start and its stop.</summary>
internal sealed class HaproxyUnit(string name, SystemdUnit systemd)
{
    private const string Properties = UnitState.Properties + ",ExecStart,Environment,EnvironmentFiles";
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(10);

    // Sorted last, so that it also extends an ExecStart from the administrator's own drop-in.
    private string SocketDropIn => systemd.DropIn(name, "zz-ha-appliance-socket.conf");

    private string[] SocketArguments => ["-S", $"/run/{Path.GetFileNameWithoutExtension(name)}-master.sock,mode,600"];

    /// <summary>Reads a unit of this host outside the agent; null without systemd or a usable unit.</summary>
    public static UnitCommand? CommandOf(string unit)
    {
        var systemd = new SystemdUnit(new ScriptEnvironment("/", ["LANG=C"]), new ProgramRun(null, null));
        var call = new ProgramCall(OperationKind.Probe, QueryTimeout, static _ => { });
        return systemd.IsInit ? new HaproxyUnit(unit, systemd).Read(call, out _) : null;
    }

    /// <summary>
    /// The command line of the running master, or else the one that <see cref="Start"/> would run. It always has a
    /// master socket. Returns null and sets the problem if the unit cannot be used.
    /// </summary>
    public UnitCommand? Read(ProgramCall call, out OperationResult problem)
    {
        if (ReadDefinition(call, out var state, out problem) is not { } command) return null;
        if (state is { IsRunning: true, MainProcess: > 0 }
            && command.AsRunning([.. RunningProcess.CommandLine(state.MainProcess).Skip(1)])
                is { Socket: not null } running) command = running;
        if (command.Socket is null) command = command with { Arguments = [.. SocketArguments, .. command.Arguments] };
        if (command.ConfigPaths.Any() && command.ConfigPaths.All(HaproxyParameters.IsPath)) return command;
        problem = new(OperationOutcome.NotConfigured, $"ExecStart of {name} must run HAProxy with -f and absolute "
            + $"paths without spaces: correct it with 'systemctl edit {name}'.");
        return null;
    }

    /// <summary>Starts the unit, with a master socket and the services. An active unit is restarted.</summary>
    public OperationResult Start(ProgramCall call)
    {
        if (ReadDefinition(call, out var state, out var problem) is not { } command) return problem;
        var (socket, services) = (command.Socket is null ? SocketArguments : [], command.MissingArguments());
        if (socket.Length + services.Length > 0)
        {
            var line = string.Join(' ', [command.Program, .. socket, .. state.StartArguments, .. services]);
            Directory.CreateDirectory(Path.GetDirectoryName(SocketDropIn)!);
            File.WriteAllText(SocketDropIn, "# Written by ha-agent: adds the master socket and generated services.\n"
                + $"[Service]\nExecStart=\nExecStart={line.Replace("%", "%%", StringComparison.Ordinal)}\n");
            if (systemd.ReloadDefinitions(call) is { } failure) return failure;
        }

        return systemd.Change(call, OperationKind.Start, name);
    }

    /// <summary>Takes over a running unit, so that systemd does not restart it; returns the failure, if any.</summary>
    public OperationResult? Adopt(ProgramCall call) => systemd.Order(call, [name]);

    /// <summary>
    /// Stops the unit. A crashed one needs no stop, and keeps the cluster's drop-ins: clients wait for its start, and
    /// systemd takes longer to reload its definitions than to start HAProxy.
    /// </summary>
    public OperationResult Stop(ProgramCall call) => HasCrashed(call) ? OperationResult.Succeeded() : Release(call);

    /// <summary>Removes the drop-ins that a crashed unit has kept for a start that never came.</summary>
    public void Abandon()
    {
        var call = new ProgramCall(OperationKind.Stop, QueryTimeout, static _ => { });
        if (HasCrashed(call)) Release(call);
    }

    /// <summary>The unit's state; null if systemd does not answer.</summary>
    public UnitState? ReadState(ProgramCall call) =>
        systemd.Show(call, [name], out var states) is null ? states[0] : null;

    private bool HasCrashed(ProgramCall call) => ReadState(call) is { HasCrashed: true };

    private OperationResult Release(ProgramCall call)
    {
        var stopped = systemd.Change(call, OperationKind.Stop, name);
        if (!File.Exists(SocketDropIn)) return stopped;
        File.Delete(SocketDropIn);
        systemd.ReloadDefinitions(call);
        return stopped;
    }

    private UnitCommand? ReadDefinition(ProgramCall call, out UnitState state, out OperationResult problem)
    {
        var failure = systemd.Show(call, [name], out var states, Properties);
        state = failure is null ? states[0] : new UnitState(name, "");
        problem = failure ?? state.Result;
        if (failure is not null || problem.Outcome == OperationOutcome.NotInstalled) return null;
        return UnitCommand.Expand(
            state.StartProgram, state.StartArguments, state.Environment, state.EnvironmentFiles.Select(ReadFile));
    }

    // systemd itself refuses the start if a mandatory file is missing.
    private static string ReadFile(string path) => string.Join('\n', HaproxyFiles.Lines([path]));
}
