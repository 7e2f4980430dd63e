using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Administration.Provisioning;

/// <summary>The host's keepalived. Its files and its enablement stay as they are, so that it can return.</summary>
internal static class KeepalivedUnit
{
    public const string Name = "keepalived.service";

    private const string DropIn = $"/etc/systemd/system/{Name}.d/ha-appliance.conf";

    public static bool IsSuspended => File.Exists(DropIn);

    /// <summary>Whether a keepalived runs that systemd does not control, for example in a container.</summary>
    public static bool RunsOutsideUnit => HostServices.MainProcess(Name) is null
        && System.Diagnostics.Process.GetProcessesByName("keepalived").Length > 0;

    /// <summary>The configuration file of the running daemon, or else the default one.</summary>
    public static string FindConfiguration()
    {
        var arguments = HostServices.MainProcess(Name) is { } main
            ? File.ReadAllText($"/proc/{main}/cmdline").Split('\0', '=') : [];
        return arguments.SkipWhile(static argument => argument is not ("-f" or "--use-file")).ElementAtOrDefault(1)
            ?? KeepalivedFiles.DefaultPath;
    }

    /// <summary>Keeps a reboot, an upgrade or a script from starting keepalived while this node has a ha.cf.</summary>
    public static void Suspend(AgentPaths paths)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(DropIn)!);
        // Services that a notify script has started are in the unit's control group, and must survive it.
        File.WriteAllText(DropIn, $"""
            {ClusterTexts.Mark}. `ha-agent setup --to-keepalived` removes this file.
            [Unit]
            ConditionPathExists=!{Path.GetFullPath(Path.Combine(paths.ConfigDirectory, "ha.cf"))}

            [Service]
            Restart=no
            KillMode=process

            """);
        HostServices.Control("daemon-reload");
    }

    /// <summary>
    /// Ends keepalived without its cleanup, so that its addresses, routes and IPVS table stay in service.
    /// </summary>
    public static void Kill()
    {
        if (HostServices.MainProcess(Name) is not { } main) return;
        static string? ProgramOf(int process) => new FileInfo($"/proc/{process}/exe").LinkTarget;
        // The parent would restart a child, and a child would clean up after the parent's exit.
        _ = Libc.Kill(main, Libc.SignalStop);
        var children = File.ReadAllText($"/proc/{main}/task/{main}/children")
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(static id => int.Parse(id, CultureInfo.InvariantCulture));
        foreach (var process in children.Where(child => ProgramOf(child) == ProgramOf(main)).Append(main).ToList())
            _ = Libc.Kill(process, Libc.SignalKill);
        HostServices.Control("stop", Name);
        HostServices.Run("/usr/bin/systemctl", ["reset-failed", Name]);
    }

    public static void Resume()
    {
        File.Delete(DropIn);
        HostServices.Control("daemon-reload");
        HostServices.Control("start", Name);
    }
}
