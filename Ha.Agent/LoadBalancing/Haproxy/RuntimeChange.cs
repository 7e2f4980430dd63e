using Ha.Agent.ManagedFiles.Files;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>A change of generated files that a running worker can take without a reload.</summary>
internal sealed class RuntimeChange
{
    /// <summary>Configured servers have these values. Without them, HAProxy 2.6 reuses no connection of an added one.
    /// </summary>
    private const string PoolDefaults = "pool-max-conn -1 pool-purge-delay 5s";

    /// <summary>A command must fit into HAProxy's buffer of 16 KiB.</summary>
    private const int MaxCertificateLength = 14_000;

    private readonly List<GeneratedChange> certificates = [];
    private (string Path, string Key)? ticketKey;

    public ServerChanges Servers { get; private set; } = new([], [], []);

    /// <summary>Whether HAProxy could reject the files: for a weak key, or a line that names a removed server.
    /// </summary>
    public bool NeedsValidation => certificates.Count + Servers.Removed.Count > 0;

    /// <summary>Whether it only rotates the keys of TLS tickets, which no operator has requested.</summary>
    public bool IsRotation => ticketKey is not null && certificates.Count == 0 && Servers.IsEmpty;

    /// <param name="loaded">The files that HAProxy has read.</param>
    /// <returns>Null if a reload is needed.</returns>
    public static RuntimeChange? Of(IEnumerable<GeneratedChange> changes, GeneratedLayout layout, HaproxyFiles loaded)
    {
        var result = new RuntimeChange();
        var paths = loaded.Paths.Append(layout.ServicesFile).ToHashSet(StringComparer.Ordinal);
        // HAProxy loads every file of a directory that the user's configuration names.
        if (paths.Any(path => path.TrimEnd('/') == layout.CertificateDirectory)) return null;
        return changes.All(file => !paths.Contains(file.Path) || result.TryAdd(file, layout, loaded)) ? result : null;
    }

    /// <param name="query">Sends a command to the worker.</param>
    /// <param name="reconcile">Gives the servers their states and weights; false if that fails.</param>
    /// <returns>False if the worker has only a part of the change, and must be replaced.</returns>
    public bool TryApply(Func<string, SocketResponse> query, Func<ServerChanges, bool> reconcile)
    {
        // Before 3.0, HAProxy frees a deleted server while requests may still refer to it.
        if (Servers.Removed.Count > 0
            && !(Version.TryParse(query("show version").Text.Split('-', '\n')[0], out var version)
                && version.Major >= 3)) return false;
        return Send(certificates.SelectMany(Replace).Concat(Servers.Added.SelectMany(Add)))
            && (Servers.IsEmpty || reconcile(Servers)) && Send(Servers.Removed.SelectMany(Remove))
            && Send(ticketKey is var (path, key) ? [new($"set ssl tls-key {path} {key}", "updated")] : []);

        bool Send(IEnumerable<Command> all) => all.All(command =>
            query(command.Text) is { Problem: null, Text: var response }
            && (command.Success is null ? response.Trim() is ""
                : response.Contains(command.Success, StringComparison.Ordinal)));
    }

    private bool TryAdd(GeneratedChange file, GeneratedLayout layout, HaproxyFiles loaded)
    {
        if (file is not { Before: { } before, After: { } after }) return false;
        if (file.Path == layout.ServicesFile && ServerChanges.Between(before, after) is { } servers) Servers = servers;
        else if (file.Path == layout.TicketKeysFile && before.Split('\n') is [_, var current, var next, ""]
            && after.Split('\n') is [.. var kept, var added, ""] && kept.SequenceEqual([current, next]))
            ticketKey = (file.Path, added);
        else if (Path.GetDirectoryName(file.Path) == layout.CertificateDirectory
            && loaded.Certificates.Contains(file.Path) && after.Length <= MaxCertificateLength) certificates.Add(file);
        else return false;
        return true;
    }

    private static IEnumerable<Command> Add(ServerDefinition server)
    {
        yield return new(
            $"add server {server.Key} {server.Settings} weight {server.Weight} {PoolDefaults}", "registered");
        if (server.IsChecked) yield return new($"enable health {server.Key}");
    }

    // A server with a longer request stays in the worker, which the reload then leaves running.
    private static Command[] Remove(ServerDefinition server) =>
    [
        new($"set server {server.Key} state maint"), new($"wait 200 srv-removable {server.Key}", "Done"),
        new($"del server {server.Key}", "deleted"),
    ];

    // An empty line ends the payload.
    private static Command[] Replace(GeneratedChange file) =>
    [
        new($"set ssl cert {file.Path} <<\n"
            + string.Join('\n', file.After!.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)) + "\n",
            "Transaction created"),
        new($"commit ssl cert {file.Path}", "Success!"),
    ];

    /// <param name="Success">A part of the expected response; null if it is empty.</param>
    private readonly record struct Command(string Text, string? Success = null);
}
