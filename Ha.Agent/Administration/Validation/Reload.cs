using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Loop;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Administration.Validation;

/// <summary>
/// Handles SIGHUP and <c>systemctl reload</c>. The bootstrap files fully apply only at startup, so the agent exits as
/// if killed, its resources keep running, and systemd restarts it within the deadtime.
/// </summary>
internal static class Reload
{
    /// <summary>
    /// With a shorter deadtime peers may notice the restart, so groups are handed over first. A start takes about 100
    /// ms, and many times that on a busy disk.
    /// </summary>
    public static readonly TimeSpan MinDeadtime = TimeSpan.FromSeconds(2);

    /// <summary>Why a reload is impossible, with the remedy; null if it is possible.</summary>
    /// <param name="isUnnoticed">Whether the peers will not notice.</param>
    public static string? FindObstacle(AgentPaths paths, string node, out bool isUnnoticed)
    {
        isUnnoticed = false;
        if (!SystemdNotice.IsSupervised)
        {
            return "reloading requires systemd; restart the agent to apply configuration changes "
                + "(its groups switch over during the restart)";
        }

        var reading = CheckConfig.WithCluster(
            BootstrapFiles.Read(paths.ConfigDirectory, node), paths.ConfigDirectory, paths.StateDirectory);
        if (reading.Configuration is not { } configuration)
        {
            var first = reading.Findings.First(finding => finding.Severity == Ha.Core.Primitives.FindingSeverity.Error);
            return $"not reloaded, because the configuration has errors; {first}; "
                + "run `ha-agent check-config` to list all of them";
        }

        if (CheckConfig.FindInsecurePrograms(
            node, paths.ConfigDirectory, paths.StateDirectory, configuration) is [var foreign, ..])
            return $"not reloaded, because a restarted agent would leave a service unmanaged; {foreign}";
        if (ActiveMediaFile.Refusal(paths.RuntimeDirectory, configuration) is { } alone)
            return $"not reloaded; {alone}. If no other node is running, use: systemctl restart ha-agent";
        isUnnoticed = configuration.HaCf.Deadtime >= MinDeadtime;
        return Standstill.AfterRestart(ControlClient.TryReadSnapshot(paths), isUnnoticed) is { } problem
            ? $"not reloaded; {problem.Text}" : null;
    }
}
