using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Administration.Provisioning;

/// <summary>The services of this host, by systemctl. Without systemd there is nothing to hand over.</summary>
internal static class HostServices
{
    /// <summary>HaAppliance's services, in start order.</summary>
    public static readonly string[] Own = ["ha-agent.service", "ha-api.service", "ha-web.service"];

    private static readonly TimeSpan CommandTimeout = TimeSpan.FromMinutes(3);

    public static bool HasSystemd => Directory.Exists("/run/systemd/system");

    public static bool Exists(string unit) => Show(unit, "LoadState") == "loaded";

    public static bool IsActive(string unit) => Show(unit, "ActiveState") is "active" or "activating" or "reloading";

    /// <summary>Whether it starts at boot.</summary>
    public static bool IsEnabled(string unit) => Show(unit, "UnitFileState") is "enabled" or "enabled-runtime";

    /// <summary>Whether systemd stops the unit in order to start it again. False if systemd does not respond.</summary>
    public static bool IsRestarting(string unit)
    {
        try
        {
            return Run("/usr/bin/systemctl", ["--no-pager", "--no-legend", "list-jobs", "--", unit]).Output
                .Split(' ', StringSplitOptions.RemoveEmptyEntries) is [_, _, "restart", ..];
        }
        catch (SetupException)
        {
            return false;
        }
    }

    /// <summary>Whether the host is not shutting down. False if systemd does not respond.</summary>
    public static bool StaysUp()
    {
        try
        {
            return Run("/usr/bin/systemctl", ["is-system-running"]).Output.Trim()
                is "running" or "degraded" or "starting";
        }
        catch (SetupException)
        {
            return false;
        }
    }

    public static int? MainProcess(string unit) =>
        int.TryParse(Show(unit, "MainPID"), CultureInfo.InvariantCulture, out var id) && id > 0 ? id : null;

    /// <summary>The names of the services that a listing command of systemctl prints.</summary>
    public static ImmutableArray<string> List(string command, string filter) =>
    [
        .. Run("/usr/bin/systemctl", ["--no-pager", "--no-legend", "--plain", "--type=service", filter, command])
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(static line => line.Split(' ')[0]),
    ];

    public static void Control(params string[] words)
    {
        var (code, output) = Run("/usr/bin/systemctl", ["--no-pager", "--no-ask-password", .. words]);
        if (code != 0) throw new SetupException($"systemctl {string.Join(' ', words)} failed: {output.Trim()}");
    }

    /// <returns>The exit code and output, once the program has exited.</returns>
    /// <exception cref="SetupException">It cannot be started, or hangs.</exception>
    public static (int Code, string Output) Run(string program, IEnumerable<string> arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true,
        };
        try
        {
            using var process = Process.Start(start)!;
            var output = process.StandardOutput.ReadToEndAsync();
            var error = process.StandardError.ReadToEndAsync();
            if (process.WaitForExit(CommandTimeout)) return (process.ExitCode, output.Result + error.Result);
            process.Kill(entireProcessTree: true);
            throw new SetupException($"{program} timed out after {ValueText.Duration(CommandTimeout)} and was killed");
        }
        catch (System.ComponentModel.Win32Exception e)
        {
            throw new SetupException($"{program} cannot be started: {e.Message}");
        }
    }

    private static string Show(string unit, string property)
    {
        string[] words = ["--no-pager", "show", $"--property={property}", "--value", "--", unit];
        return HasSystemd ? Run("/usr/bin/systemctl", words).Output.Trim() : "";
    }
}
