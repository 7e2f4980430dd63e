using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Administration.Settings;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Commands.Nodes;

/// <summary>What ha-settings.service runs: this node's part of a change of the settings.</summary>
internal sealed class SettingsStepCommand(AgentPaths paths, StepOrder order, Action<StepResult> report)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>How long the members must stay the same under new timers.</summary>
    private static readonly TimeSpan TrialTime = TimeSpan.FromSeconds(5);

    /// <summary>A node that has just restarted is not ready for failover at once.</summary>
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromSeconds(20);

    /// <summary>The time from the transfer of the files to a new node's heartbeats, including retries.</summary>
    private static readonly TimeSpan JoinTimeout = TimeSpan.FromMinutes(3), RetrySlice = TimeSpan.FromSeconds(3);

    private readonly NodeFiles files = new(paths);
    private readonly SettingsChangeRequest request = order.Step.Request;
    private readonly string directory = Path.Join(paths.StateDirectory, AgentPaths.SettingsDirectory);

    private string PreviousFile => Path.Join(directory, $"{order.Change}-{order.Step.Phase}.cf");

    private string CodeFile => Path.Join(directory, "join-code");

    public static int Run(AgentPaths paths)
    {
        var unit = new StepUnit(paths);
        var order = unit.ReadOrder() ?? throw new CommandException("no step is ordered", ExitCode.Failed);
        // The commands that a step uses print their errors, and the operator is not at this terminal.
        using var errors = new StringWriter();
        Console.SetError(errors);
        Console.Out.WriteLine(order.Step.Title);
        try
        {
            new SettingsStepCommand(paths, order, unit.Report).Execute();
            unit.Report(StepResult.Done);
        }
        catch (Exception e) when (e is SetupException or StateException or IOException or NotRunningException
            or RequestFailedException or CommandException or UnauthorizedAccessException)
        {
            Console.Out.WriteLine($"{errors}{e.Message}");
            var last = $"{errors}".TrimEnd().Split('\n')[^1];
            unit.Report(StepResult.Failed($"{order.Step.Node}: {e.Message}{(last.Length > 0 ? $" ({last})" : "")}"));
        }

        // The agent reports a failure; a failed unit would only mark the host as degraded.
        return ExitCode.Done;
    }

    private void Execute()
    {
        Directory.CreateDirectory(directory, PrivateFile.DirectoryMode);
        switch (order.Step.Action)
        {
            case StepAction.Check: Check(); break;
            case StepAction.Apply: Apply(); break;
            case StepAction.Undo: Undo(); break;
            case StepAction.Leave: Leave(); break;
            case StepAction.AwaitHost: Admit(NewCode(), Invitation.Lifetime, defers: true); break;
            case StepAction.Invite: Invite(); break;
        }
    }

    private void Check()
    {
        if (request.Node == files.Node) RequireSuccessor();
        else if (request.Addresses.FirstOrDefault(static one => HostNetwork.IsOwn(IPAddress.Parse(one))) is { } taken)
            throw new SetupException($"{taken} is an address of this node; enter that of the new host");
        else if (request.Node is { } node) ChangeNode(node, isDryRun: true);
        else Validated("ha.cf", EditedHaCf());
    }

    private void Apply()
    {
        if (order.Step.AuthKeys is { } keys)
        {
            Install("authkeys", keys);
            return;
        }

        foreach (var old in Directory.GetFiles(directory, "*.cf")
            .Where(file => !file.Contains(order.Change, StringComparison.Ordinal))) File.Delete(old);
        if (!File.Exists(PreviousFile))
            StateFile.Replace(PreviousFile, Encoding.Latin1.GetBytes(files.Read("ha.cf")), PrivateFile.Mode);
        if (request.Node is { } node) ChangeNode(node, isDryRun: false);
        else Install("ha.cf", EditedHaCf());
    }

    private void Undo()
    {
        if (!File.Exists(PreviousFile)) return;
        var previous = File.ReadAllText(PreviousFile, Encoding.Latin1);
        if (previous != files.Read("ha.cf")) Install("ha.cf", previous);
        new NodeCommand(paths, TextWriter.Null, isForced: false)
            .UpdateDashboard(request.Addresses.Select(static text => $"{IPAddress.Parse(text)}"), added: null);
    }

    private string EditedHaCf()
    {
        var text = files.Read("ha.cf");
        if (request.Name is { } name) return HaCfText.Set(text, "cluster", name);
        if (request.Timers is not var (keepalive, deadtime, initdead)) return text;
        (string Name, int Ms)[] timers =
            [("keepalive", keepalive), ("warntime", deadtime * 3 / 4), ("deadtime", deadtime), ("initdead", initdead)];
        return timers.Aggregate(text, static (edited, timer) => HaCfText.Set(edited, timer.Name, $"{timer.Ms}ms"));
    }

    private void ChangeNode(string node, bool isDryRun)
    {
        var command = new NodeCommand(paths, TextWriter.Null, isForced: false) { IsDryRun = isDryRun };
        var addresses = string.Join(',', request.Addresses);
        if (request.Kind == SettingsChangeKind.AddNode) command.Add(node, addresses);
        else if (request.Kind == SettingsChangeKind.ReplaceNode) command.Replace(node, addresses);
        else if (ControlClient.ReadSnapshot(paths).Nodes.Any(known => known.Name == node)) command.Remove(node);
    }

    private FileChange Validated(string name, string text)
    {
        var change = new FileChange(paths, files.Node, name, text);
        var reading = change.Check();
        if (reading.Configuration is not { } next) throw NodeFiles.Refusal(reading.Findings);
        if (next.HaCf.Deadtime < Reload.MinDeadtime) RequireSuccessor();
        else Require(static cluster => Standstill.AfterRestart(cluster, staysMember: true)?.Text);
        return change;
    }

    // The node restores the file by itself, because the coordinator may no longer reach it.
    private void Install(string name, string text)
    {
        var previous = new FileChange(paths, files.Node, name, files.Read(name));
        var next = Validated(name, text);
        if (order.Step.Follows is { } leader) AwaitRestartOf(leader);
        next.Write();
        var failure = RestartCommand.Run(paths) != ExitCode.Done ? $"the agent did not rejoin with the new {name}"
            : order.Step is { Action: StepAction.Apply, Request.Timers: not null } && !IsStable()
                ? "the nodes lost contact under the new timers" : null;
        if (failure is null) return;

        previous.Write();
        if (RestartCommand.IsPossible) RestartCommand.Run(paths);
        else HostServices.Control("start", HostServices.Own[0]);
        throw new SetupException(failure);
    }

    // A node that still signs with crc receives the heartbeats with the new key, which it already lists.
    private void AwaitRestartOf(string leader)
    {
        long? Generation() =>
            ControlClient.TryReadSnapshot(paths)?.Nodes.FirstOrDefault(node => node.Name == leader)?.Generation;
        var before = Generation() ?? throw new SetupException($"the agent does not report the state of {leader}");
        report(StepResult.Done);
        for (var clock = Stopwatch.StartNew(); (Generation() ?? before) == before; Thread.Sleep(Pause))
        {
            if (clock.Elapsed > ChangeCoordinator.SilenceLimit) throw new SetupException($"{leader} has not switched");
        }
    }

    private bool IsStable()
    {
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < TrialTime; Thread.Sleep(Pause))
        {
            if (ControlClient.TryReadSnapshot(paths)?.Nodes.All(static node => node.State == NodeState.Online) != true)
                return false;
        }

        return true;
    }

    private void RequireSuccessor() => Require(static cluster => cluster.Maintenance
        ? "the cluster is in maintenance mode, so no service can move; end it first"
        : Standstill.FindStranded(cluster) is { } group
            ? $"the agent has to stop, but no other node can take over {group.Id}; make one ready for failover"
            : Standstill.Without(cluster, cluster.Node)?.Text);

    private void Require(Func<ClusterSnapshot, string?> findObstacle)
    {
        var clock = Stopwatch.StartNew();
        for (; findObstacle(ControlClient.ReadSnapshot(paths)) is { } obstacle; Thread.Sleep(Pause))
        {
            if (clock.Elapsed > ReadyTimeout) throw new SetupException(obstacle);
        }
    }

    // Without its files, the host cannot start as a second cluster, and can join again.
    private void Leave()
    {
        RequireSuccessor();
        HostServices.Control(["disable", "--now", "--quiet", "--no-block", .. HostServices.Own]);
        // The drain can outlast the timeout of systemctl. The unit's RuntimeMaxSec bounds this wait.
        while (ControlClient.IsAgentRunning(paths)) Thread.Sleep(Pause);
        files.MoveToBackup();
    }

    private JoinCode NewCode()
    {
        var code = JoinCode.New();
        StateFile.Replace(CodeFile, Encoding.ASCII.GetBytes($"{code}"), PrivateFile.Mode);
        return code;
    }

    private Inviting NewInviting() => new(paths, files) { Addresses = [.. request.Addresses.Select(IPAddress.Parse)] };

    private void Admit(JoinCode code, TimeSpan time, bool defers = false)
    {
        var inviting = NewInviting();
        report(StepResult.Running with { JoinCommand = inviting.JoinCommand(code) });
        if (!inviting.Admit(code, [request.Node!], Invitation.Port, time, defers) && !HasJoined())
            throw new SetupException($"{request.Node} did not join within {ValueText.Duration(time)}");
    }

    private void Invite()
    {
        if (HasJoined()) return;
        var waiting = request.Kind == SettingsChangeKind.AddNode ? JoinCode.Read(File.ReadAllText(CodeFile)) : null;
        var (inviting, code, node) = (NewInviting(), waiting ?? NewCode(), request.Node!);
        Admit(code, waiting is null ? Invitation.Lifetime : ReadyTimeout);

        // The command can fail on the new host, and is then run again.
        for (var clock = Stopwatch.StartNew(); !HasJoined(); inviting.Admit(code, [node], Invitation.Port, RetrySlice))
        {
            if (clock.Elapsed > JoinTimeout)
            {
                throw new SetupException($"{node} has fetched the configuration, but is not online; check the "
                    + "output of its command, its address, and UDP port 694 between the nodes");
            }
        }
    }

    private bool HasJoined() => ControlClient.TryReadSnapshot(paths)?.View?.Members.Contains(request.Node!) == true;
}
