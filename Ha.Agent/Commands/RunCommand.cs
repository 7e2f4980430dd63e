using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Daemon;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;

namespace Ha.Agent.Commands;

/// <summary>
/// <c>ha-agent run</c>: performs every check that can reject a start before the first packet is sent.
/// </summary>
internal static class RunCommand
{
    /// <summary>Runs the agent until it has left the cluster; the result is the exit code.</summary>
    public static int Run(AgentPaths paths, bool foreground)
    {
        var errors = new LenientWriter(Console.Error);
        var copies = SetupFileCopies.Of(paths);
        var problems = copies.Repair();
        problems.ForEach(errors.WriteLine);
        var reading = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node);
        CheckConfig.WriteFindings(reading.Findings, errors);
        if (reading.Configuration is not { } configuration)
        {
            errors.WriteLine(CheckConfig.FailureSummary(reading));
            return ExitCode.Configuration;
        }

        try
        {
            // Read before anything is created, so that an error changes nothing.
            var start = ConfigurationFiles.Read(
                paths.StateDirectory, configuration, TimeProvider.System, copies.NeedsConfiguration);
            CheckConfig.WriteFindings(start.Findings, errors);
            if (start.Active is null)
            {
                errors.WriteLine(CheckConfig.FailureSummary(
                    reading with { Findings = [.. reading.Findings, .. start.Findings] }));
                return ExitCode.Configuration;
            }

            // Serving needs neither directory, so their errors are only reported.
            var access = ControlAccess.OfThisMachine();
            if (Problem(paths.StateDirectory, access) is { } noState) problems.Add(noState);
            if (Problem(paths.RuntimeDirectory, access) is { } noRuntime) problems.Add(noRuntime);
            using var runtimeLock = AgentLock.Take(paths.RuntimeDirectory, sign: true, out var holder);
            if (runtimeLock is null) return Refuse(holder!);
            using var stateLock = AgentLock.Take(paths.StateDirectory, sign: false, out holder);
            if (stateLock is null) return Refuse(holder!);
            if (runtimeLock.Warning is { } unsigned) problems.Add(unsigned);
            if (stateLock.Warning is { } unlocked) problems.Add(unlocked);
            start = ConfigurationFiles.Repair(paths.StateDirectory, start);
            problems.AddRange(start.Damage.Except(start.Findings).Select(static finding => $"{finding}"));
            ActiveMediaFile.Record(paths.RuntimeDirectory, configuration);
            return AgentDaemon.Run(paths, reading.LocalNode, configuration, start, access, problems, foreground);
        }
        catch (Exception e) when (e is StateException or NetlinkException or IOException or UnauthorizedAccessException)
        {
            return Refuse(e.Message);
        }
    }

    private static int Refuse(string why)
    {
        new LenientWriter(Console.Error).WriteLine($"ha-agent: not started: {why}");
        return ExitCode.Failed;
    }

    private static string? Problem(string directory, ControlAccess access) =>
        FileErrors.Catch(() => access.CreateDirectory(directory)) is not { } refused ? null
            : $"{directory} cannot be created: {refused.Message}";
}
