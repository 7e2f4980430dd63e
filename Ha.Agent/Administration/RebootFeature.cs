using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Administration;

/// <summary>Reboots this host when it is drained for that, and afterwards ends the standby.</summary>
/// <param name="record">The file that names the last reboot, so that none runs twice.</param>
/// <param name="execute">Submits a command.</param>
/// <param name="reboot">Begins the shutdown, or throws <see cref="SetupException"/>.</param>
internal sealed class RebootFeature(
    string record, Func<ClusterSnapshot?> cluster, Func<OperatorCommand, bool> execute, Action reboot) : Feature
{
    private const int MaxRecordBytes = 64, MaxReasonLength = 512;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly PeriodicTimer timer = new(Timeout.InfiniteTimeSpan);
    private DateTimeOffset? startedHere;
    private (DateTimeOffset Until, Message Reason)? failure;

    public static RebootFeature Of(AgentContext agent) =>
        new(Path.Join(agent.Paths.StateDirectory, "last-reboot"), () => agent.Cluster, agent.Execute, RebootHost);

    public override void Start() => _ = Task.Run(async () =>
    {
        while (await timer.WaitForNextTickAsync()) Advance();
    });

    public override void Observe(ClusterSnapshot snapshot)
    {
        var period = snapshot.Nodes.Any(static node => node is { IsLocal: true, StandbyUntil: not null })
            ? Interval : Timeout.InfiniteTimeSpan;
        if (timer.Period != period) timer.Period = period;
    }

    public override void Dispose() => timer.Dispose();

    public void Advance()
    {
        if (cluster() is not { } snapshot || RebootRules.Next(snapshot, ReadRecord()) is not { } step
            || step.Until == startedHere) return;
        try
        {
            if ((failure?.Until == step.Until ? failure?.Reason : step.ReturnReason) is { } reason)
            {
                execute(new()
                {
                    Id = Guid.NewGuid().ToString("N"), Kind = CommandKind.Online, Node = snapshot.Node,
                    ForReboot = true, Until = step.Until, Actor = "ha-agent",
                    Reason = reason.Text[..Math.Min(reason.Text.Length, MaxReasonLength)],
                });
                return;
            }

            StateFile.Replace(record, Encoding.ASCII.GetBytes($"{step.Until:O}"), PrivateFile.Mode);
            reboot();
            startedHere = step.Until;
        }
        catch (Exception e) when (e is SetupException or StateException)
        {
            failure = (step.Until, RebootMessages.RebootFailed(e.Message));
        }
        catch (TimeoutException)
        {
            // The next tick submits the command again.
        }
    }

    private static void RebootHost()
    {
        // An agent in a container or a demo shares its host with others.
        if (HostServices.MainProcess(HostServices.Own[0]) != Environment.ProcessId)
            throw new SetupException($"this agent does not run as {HostServices.Own[0]}");
        try
        {
            HostServices.Control("reboot");
        }
        catch (SetupException) when (!HostServices.StaysUp())
        {
            // The shutdown has interrupted systemctl.
        }
    }

    private DateTimeOffset? ReadRecord()
    {
        try
        {
            return DateTimeOffset.TryParse(Encoding.ASCII.GetString(StateFile.Read(record, MaxRecordBytes) ?? []),
                CultureInfo.InvariantCulture, out var until) ? until : null;
        }
        catch (StateException)
        {
            return null;
        }
    }
}
