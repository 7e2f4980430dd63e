using Ha.Agent.Administration.Backups;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// What a setup, a join or a restore does to this host. Unless it is committed, its disposal returns the kept files and
/// units to their earlier state.
/// </summary>
internal sealed class HostChange : IDisposable
{
    private readonly FileSnapshot files = new();
    private readonly OrderedDictionary<string, (bool IsEnabled, bool IsActive, bool Reloads)> units = [];
    private bool isCommitted;

    /// <summary>Call it before the files change.</summary>
    public void KeepFiles(params IEnumerable<string> paths) => files.Keep(paths);

    /// <summary>Keeps what every setup writes, and the state of the programs that it starts.</summary>
    public void KeepOwnFiles(AgentPaths paths)
    {
        KeepFiles(paths.ConfigDirectory, paths.StateDirectory);
        var layout = new BackupLayout(paths);
        if (!HostServices.Exists("ha-api.service")) return;
        KeepFiles(layout.HostPath(BackupLayout.Settings), layout.HostPath(BackupLayout.Web));
        // Copies of open databases would be inconsistent.
        if (!HostServices.IsActive("ha-api.service")) KeepFiles(layout.HostPath(BackupLayout.Api));
    }

    /// <summary>Runs a command of systemctl that enables, disables, starts or stops units.</summary>
    public void Control(string verb, params string[] names)
    {
        foreach (var unit in names) Keep(unit, reloads: false);
        HostServices.Control([verb, "--quiet", .. names]);
    }

    /// <summary>Enables a unit, and makes it run with its changed files.</summary>
    public void Reload(string unit)
    {
        Keep(unit, reloads: true);
        Control("enable", unit);
        Control("reload-or-restart", unit);
    }

    public void Commit() => isCommitted = true;

    public void Dispose()
    {
        using (files)
        {
            if (isCommitted) return;
            Console.Error.WriteLine(Undo() is [_, ..] failures
                ? $"ha-agent: these changes of the host could not be undone:\n  {string.Join("\n  ", failures)}"
                : "ha-agent: a step has failed, so all changes of this host are undone");
        }
    }

    private void Keep(string unit, bool reloads)
    {
        if (!units.ContainsKey(unit))
            units[unit] = (HostServices.IsEnabled(unit), HostServices.IsActive(unit), reloads);
    }

    private List<string> Undo()
    {
        List<string> failures = [];
        foreach (var (unit, before) in units.Reverse())
        {
            if (!before.IsActive || HostServices.Own.Contains(unit)) Try("stop", unit);
        }

        failures.AddRange(files.Restore());
        if (units.Count > 0) Try("daemon-reload");
        foreach (var (unit, before) in units.Reverse())
        {
            if (before.IsEnabled != HostServices.IsEnabled(unit)) Try(before.IsEnabled ? "enable" : "disable", unit);
            if (before.IsActive) Try(before.Reloads ? "reload-or-restart" : "start", unit);
        }

        return failures;

        void Try(params string[] words)
        {
            try
            {
                HostServices.Control(words);
            }
            catch (SetupException e)
            {
                failures.Add(e.Message);
            }
        }
    }
}
