using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>
/// Emulates <c>hb_standby</c>, <c>hb_takeover</c> and <c>cl_status</c>, with the output and exit codes that existing
/// scripts expect (docs/reference/command-line.md).
/// </summary>
internal static class HeartbeatNames
{
    private const int Bad = 1;

    /// <summary>Runs the program of that name; null when the name is none of Heartbeat's.</summary>
    public static int? Run(string name, string[] arguments, AgentPaths paths)
    {
        if (arguments is ["--runtime-dir", var directory, .. var rest])
            (arguments, paths) = (rest, paths with { RuntimeDirectory = directory });
        else if (FindReal(name) is { } real && !ControlClient.IsAgentRunning(paths)) return Delegate(real, arguments);
        return name switch
        {
            "hb_standby" => Move(name, CommandKind.Standby, arguments, paths),
            "hb_takeover" => Move(name, CommandKind.Takeover, arguments, paths),
            "cl_status" => new ClStatus(paths).Run(arguments),
            _ => null,
        };
    }

    // Before a migration and after a rollback both are installed, and scripts mean the running Heartbeat.
    private static string? FindReal(string name)
    {
        var path = name switch
        {
            "hb_standby" or "hb_takeover" => "/usr/share/heartbeat/" + name,
            "cl_status" => "/usr/bin/cl_status",
            _ => null,
        };
        // Where /usr/sbin and /usr/bin are merged, the path may be this executable.
        return File.Exists(path)
            && File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName != Environment.ProcessPath
            ? path : null;
    }

    private static int Delegate(string program, string[] arguments)
    {
        using var real = Process.Start(new ProcessStartInfo(program, arguments))!;
        real.WaitForExit();
        return real.ExitCode;
    }

    private static int Move(string name, CommandKind kind, string[] arguments, AgentPaths paths)
    {
        GroupSet? set = arguments switch
        {
            [] or ["all"] => GroupSet.All,
            ["local"] => GroupSet.Local,
            ["foreign"] => GroupSet.Foreign,
            ["failback"] => GroupSet.Failback,
            _ => null,
        };
        if (set is not { } groups)
        {
            Console.Error.WriteLine($"usage:\n{name} [all|foreign|local|failback]");
            return Bad;
        }

        try
        {
            var code = OperatorCommands.Run(paths, OperatorCommands.New(kind) with { Set = groups }, wait: null);
            return code == ExitCode.Done ? code : Bad;
        }
        catch (Exception e) when (e is NotRunningException or RequestFailedException)
        {
            Console.Error.WriteLine($"{name}: {e.Message}");
            return Bad;
        }
    }
}
