using Ha.Agent.Configuration;
using Ha.Agent.Hosting;
using Ha.Agent.Loop;

namespace Ha.Agent.Validation;

/// <summary>
/// SIGHUP, <c>systemctl reload</c>: this node goes on with the present files. What they say reaches every part of an
/// agent only at its start; so it ends as if killed, what it serves runs on,
/// and systemd has it back within the deadtime.
/// </summary>
internal static class Reload
{
    /// <summary>
    /// With a shorter deadtime the peers may notice: the groups are handed over first. A start takes a tenth of a
    /// second; on a busy disk it may be many times that.
    /// </summary>
    public static readonly TimeSpan MinDeadtime = TimeSpan.FromSeconds(2);

    /// <summary>Why it cannot be done, as a sentence with what to do; null when it can.</summary>
    /// <param name="paths">Where the files are.</param>
    /// <param name="node">Name of this node.</param>
    /// <param name="isUnnoticed">Whether the peers will not notice.</param>
    public static string? Refusal(AgentPaths paths, string node, out bool isUnnoticed)
    {
        isUnnoticed = false;
        if (!SystemdNotice.IsHeard)
        {
            return "reloading requires systemd; restart the agent to apply configuration changes "
                + "(its groups switch over during the restart)";
        }

        var reading = BootstrapFiles.Read(paths.ConfigDirectory, node);
        if (reading.Configuration is not { } configuration)
        {
            var first = reading.Findings.First(one => one.Severity == Ha.Core.Primitives.FindingSeverity.Error);
            return $"not reloaded, because the configuration has errors; {first}; "
                + "run `ha-agent check-config` to list all of them";
        }

        if (CheckConfig.Foreign(node, paths.ConfigDirectory, paths.StateDirectory, configuration) is [var foreign, ..])
            return $"not reloaded, because a restarted agent would leave a service unmanaged; {foreign}";
        if (ActiveMediaFile.Refusal(paths.RuntimeDirectory, configuration) is { } alone)
            return $"not reloaded; {alone}. If no other node is running, use: systemctl restart ha-agent";
        isUnnoticed = configuration.HaCf.Deadtime >= MinDeadtime;
        return null;
    }
}
