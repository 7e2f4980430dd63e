using Ha.Agent.Administration.Backups;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands.Backups;

/// <summary>Keeps a host's revocations in a backup that it restores, and names what else returns.</summary>
internal static class ReturningAccess
{
    /// <summary>Stops a restore that would revive a password which this host knows as removed or replaced.</summary>
    public static void Confirm(Staging staging, Manifest manifest, AgentPaths host)
    {
        if (Documents(staging, manifest, host) is not ({ } saved, { } own)
            || RevivedPassword.In(saved, own) is not [_, ..] revived) return;
        Console.Error.WriteLine(
            $"These removed or replaced passwords become valid again: {string.Join(", ", revived)}");
        if (!Console.IsInputRedirected)
        {
            Console.Error.Write("Restore the backup? [y/N] ");
            if (Console.ReadLine()?.Trim() is ['y' or 'Y', ..]) return;
        }

        throw new BackupException("nothing was changed; pass --yes to accept these passwords", ExitCode.Refused);
    }

    /// <summary>Call it before the files are installed, and while ha-api is stopped unless it is a check.</summary>
    /// <returns>The text to print.</returns>
    public static string Review(Staging staging, Manifest manifest, BackupLayout host)
    {
        var users = new RestoredUsers(staging, host);
        foreach (var path in users.KeepRevocations())
            Console.Error.WriteLine($"ha-agent: warning: {path} is damaged, so its revocations are lost");
        var (saved, own) = Documents(staging, manifest, host.Paths);
        var certificates = new StagedStore(staging).Sets().SelectMany(static set => set.Content.Files)
            .Where(static file => file.Origin == FileOrigin.Certificates && Path.GetExtension(file.Path) == ".pem");
        var savedKey = Key(staging.PathOf(BackupLayout.AuthKeys));
        (string Kind, IEnumerable<string> Names)[] returning =
        [
            ("users", users.UserNames), ("tokens", users.TokenNames),
            ("site passwords", RevivedPassword.In(saved ?? new(), own ?? new()).Select(static one => $"{one}")),
            ("certificates", certificates.Select(static file => Path.GetFileNameWithoutExtension(file.Path))),
            ("also", new[]
            {
                Key(host.HostPath(BackupLayout.AuthKeys)) == savedKey ? null : "the cluster key",
                own is null ? "the API token" : null, users.HasSingleSignOn ? "single sign-on" : null,
            }.OfType<string>()),
        ];
        var lines = string.Concat(returning.Where(static kind => kind.Names.Any())
            .Select(static kind => $"  {kind.Kind}: {string.Join(", ", kind.Names)}\n"));
        return lines.Length == 0 ? "" : string.Create(CultureInfo.InvariantCulture,
            $"These return as of {manifest.CreatedAt.UtcDateTime:u}:\n{lines}")
            + (own is null ? "" : "This host's later revocations of users and tokens stay in force. ")
            + "Unless a node that knows of it still runs, repeat each other revocation since then.\n";
    }

    private static (ConfigurationDocument? Saved, ConfigurationDocument? Own) Documents(
        Staging staging, Manifest manifest, AgentPaths host) =>
        (Document(staging.PathOf(BackupLayout.Config), staging.PathOf(BackupLayout.State), manifest.Node),
            Document(host.ConfigDirectory, host.StateDirectory, host.Node));

    private static string? Key(string path) => FileErrors.OrDefault(() => File.ReadAllText(path));

    // A host whose state is damaged counts as blank, because that is what a restore is for.
    private static ConfigurationDocument? Document(string config, string state, string? node)
    {
        try
        {
            return BootstrapFiles.Read(config, node).Configuration is { } bootstrap
                ? ConfigurationFiles.Read(state, bootstrap, TimeProvider.System).History.Current?.Document : null;
        }
        catch (StateException)
        {
            return null;
        }
    }
}
