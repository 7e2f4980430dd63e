using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Commands;

/// <summary>
/// <c>ha-agent restart</c>: restarts the agent with the installed executable and the current ha.cf while services keep
/// running. Peers do not notice, because it is back within the deadtime.
/// </summary>
internal static class RestartCommand
{
    // In addition to the initdead, for which a node may wait for peers that it has never seen.
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Unexplained = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
    private const string Unit = "ha-agent.service";

    /// <summary>Whether systemd runs the agent of this host, so that it comes back.</summary>
    public static bool IsPossible => HostServices.IsActive(Unit);

    /// <summary>Why a restart would stop the service; null if it would not.</summary>
    public static Message? FindStandstill(AgentPaths paths) => Standstill.AfterRestart(
        ControlClient.TryReadSnapshot(paths),
        BootstrapFiles.Read(paths.ConfigDirectory, paths.Node).Configuration?.HaCf.Deadtime >= Reload.MinDeadtime);

    /// <summary>Waits until the agent has rejoined, because only then may the next node restart.</summary>
    /// <param name="isGuarded">Whether to refuse a restart that would stop the service.</param>
    public static int Run(AgentPaths paths, bool isGuarded = false)
    {
        var reading = CheckConfig.WithCluster(
            BootstrapFiles.Read(paths.ConfigDirectory, paths.Node), paths.ConfigDirectory, paths.StateDirectory);
        if (reading.Configuration is not { } configuration)
        {
            CheckConfig.WriteFindings(reading.Findings, Console.Error);
            Console.Error.WriteLine($"{CheckConfig.FailureSummary(reading)}; the agent was not restarted");
            return ExitCode.Configuration;
        }

        // Also after an upgrade: resources of the running agent would be left unmanaged.
        if (CheckConfig.FindInsecurePrograms(
            reading.LocalNode, paths.ConfigDirectory, paths.StateDirectory, configuration)
            is { IsEmpty: false } foreign)
        {
            CheckConfig.WriteFindings(foreign, Console.Error);
            Console.Error.WriteLine("a new agent would not run these programs; the agent was not restarted");
            return ExitCode.Configuration;
        }

        try
        {
            if (!IsPossible)
                throw new NotRunningException($"{Unit} is not running; start it with: systemctl start ha-agent");
            var began = Stopwatch.GetTimestamp();
            var before = ControlClient.TryReadSnapshot(paths);
            if (before?.Nodes.Any(static node => !node.IsLocal && node.State == NodeState.Online) == true
                && ActiveMediaFile.Refusal(paths.RuntimeDirectory, configuration) is { } alone)
            {
                Console.Error.WriteLine($"{alone}; the agent was not restarted");
                return ExitCode.Configuration;
            }

            if (before?.Nodes.FirstOrDefault(static node => node.NeedsUpgrade) is { Name: var older })
            {
                Console.Error.WriteLine($"not restarted: {ReleaseMessages.HealthReleaseTooOld(older).Text}; "
                    + ReleaseMessages.RemedyUpgradeNode(older).Text);
                return ExitCode.Configuration;
            }

            var unnoticed = configuration.HaCf.Deadtime >= Reload.MinDeadtime;
            if (isGuarded && Standstill.AfterRestart(before, unnoticed) is { } problem)
            {
                Console.Error.WriteLine($"not restarted: {StandstillMessages.StandstillCanBeForced(problem).Text}");
                return ExitCode.Refused;
            }
            // A killed agent hands nothing over, and systemd restarts it at once.
            if (unnoticed) Kill(paths);
            else HostServices.Control("restart", Unit);
            Await(now => now is not null && now.Generation != before?.Generation,
                $"{Unit} did not restart; see: journalctl -u ha-agent");
            Console.Out.WriteLine($"ha-agent was restarted within {ValueText.Duration(Stopwatch.GetElapsedTime(began))}"
                + (unnoticed ? "; its resources kept running"
                    : "; its groups were switched over, because deadtime is too short to keep them"));
            var reported = "";
            Await(now => now is not null && (IsWithTheOthers(now, before) || Explain(now)),
                "the agent is running but has not rejoined the cluster yet; see: ha-agent status");
            return ExitCode.Done;

            bool Explain(ClusterSnapshot now)
            {
                if (Stopwatch.GetElapsedTime(began) < Unexplained
                    || now.Nodes.FirstOrDefault(static node => node.IsLocal) is not { } local
                    || local is not { Reason: { Length: > 0 } reason } || reason == reported) return false;
                Console.Out.WriteLine($"{local.Name} {reported = reason}");
                return false;
            }

            void Await(Func<ClusterSnapshot?, bool> condition, string otherwise)
            {
                while (!condition(ControlClient.TryReadSnapshot(paths)))
                {
                    if (Stopwatch.GetElapsedTime(began) > WaitTimeout + configuration.HaCf.Initdead)
                        throw new SetupException(otherwise);
                    Thread.Sleep(Pause);
                }
            }
        }
        catch (SetupException e)
        {
            Console.Error.WriteLine($"ha-agent: {e.Message}");
            return ExitCode.Failed;
        }
    }

    private static void Kill(AgentPaths paths)
    {
        try
        {
            ControlClient.Request(paths, new(ControlMethod.PrepareRestart));
        }
        catch (Exception e) when (e is NotRunningException or RequestFailedException)
        {
            // An agent that hangs is replaced too. Its successor has the usual deadtime to start.
        }

        HostServices.Control("kill", "--kill-who=main", "--signal=KILL", Unit);
    }

    // Only peers that were online before and are still configured count.
    private static bool IsWithTheOthers(ClusterSnapshot now, ClusterSnapshot? before) => now.Nodes.All(node =>
        node.State == NodeState.Online
        || (!node.IsLocal && before?.Nodes.Any(peer => peer.Name == node.Name && peer.State == NodeState.Online)
            != true));
}
