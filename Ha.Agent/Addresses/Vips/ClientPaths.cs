using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Installs and removes what a drain changes on the host: the nftables tables of <see cref="DrainRules"/>, and
/// <c>accept_local</c> of an interface. Used by one thread at a time.
/// </summary>
/// <remarks>
/// A marker file records that there may be changes, so that the next agent continues or undoes them
/// (<see cref="TakeOver"/>). It lists the interfaces whose <c>accept_local</c> was switched on.
/// </remarks>
/// <param name="nft">Runs a script and returns its error; null: <see cref="PacketFilter"/> does.</param>
internal sealed class ClientPaths(string marker, Func<string, string?>? nft = null) : IDisposable
{
    // Short, because the same thread renews the leases.
    private static readonly TimeSpan NftTimeout = TimeSpan.FromSeconds(1);

    private readonly HashSet<string> acceptingLocal = new(StringComparer.Ordinal);
    private readonly HashSet<string> inherited = new(StringComparer.Ordinal);
    private NetlinkSocket? netfilter;
    private RuleListing? listing;

    public KeptTables Kept { get; } = new();

    /// <summary>The sysctls that <see cref="AcceptLocal"/> has switched on.</summary>
    public ImmutableArray<string> Borrowed => [.. acceptingLocal.Select(SettingOf)];

    /// <summary>Whether a drain needs them.</summary>
    public bool RedirectsLocalClients =>
        Kept.All.Keys.Any(static table => table.Name.StartsWith(DrainRules.LocalPrefix, StringComparison.Ordinal));

    /// <summary>Replaces a table, and runs further commands in the same transaction.</summary>
    /// <returns>The error; null on success.</returns>
    public string? Install(FilterTable table, string commands = "") => Install([table], commands);

    /// <summary>After a failure the tables count as strays: nft may have installed them before it was killed.</summary>
    /// <returns>The error; null on success.</returns>
    public string? Install(IReadOnlyList<FilterTable> tables, string commands = "")
    {
        var error = Run(string.Concat(tables.Select(static table => table.Removal + table.Definition)) + commands);
        foreach (var table in tables)
        {
            if (error is null) Keep(table.Id);
            else Kept.Forget(table.Id);
        }

        return error;
    }

    /// <summary>Removes tables, whether or not they exist.</summary>
    public void Remove(params IEnumerable<FilterTable> tables)
    {
        var script = new StringBuilder();
        foreach (var table in tables)
        {
            Kept.Forget(table.Id);
            script.Append(table.Removal);
        }

        if (script.Length > 0) _ = Run(script.ToString());
    }

    /// <returns>The error; null on success.</returns>
    public string? Run(string script) =>
        Record("") ?? (nft is null ? PacketFilter.Run(script, NftTimeout) : nft(script));

    /// <returns>The error; null on success.</returns>
    public string? Add(FilterSet set, IEnumerable<ClientConnection> connections) =>
        set.Add(netfilter ??= new NetlinkSocket(NetlinkSocket.Netfilter), connections) is not Errno.None and var errno
            ? $"the kernel rejected the open connections: {Errno.Text(errno)}" : null;

    /// <summary>
    /// Lets an interface accept IPv4 packets whose source is an address of this host: the new owner's replies.
    /// </summary>
    /// <returns>The error; null on success.</returns>
    public string? AcceptLocal(string link)
    {
        try
        {
            if (!File.ReadAllText(AcceptLocalPath(link)).StartsWith('0')) return null;
            if (Record(link + "\n") is { } problem) return problem;
            File.WriteAllText(AcceptLocalPath(link), "1");
            acceptingLocal.Add(link);
            return null;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return $"{AcceptLocalPath(link)} cannot be set: {refused.Message}";
        }
    }

    /// <summary>Undoes <see cref="AcceptLocal"/>.</summary>
    /// <param name="settings">Some of <see cref="Borrowed"/>.</param>
    public void Return(ImmutableArray<string> settings)
    {
        if (settings.IsEmpty) return;
        foreach (var setting in settings) TryWrite($"/proc/sys/net/{setting}", "0");
        acceptingLocal.RemoveWhere(link => settings.Contains(SettingOf(link)));
        TryWrite(marker, string.Concat(acceptingLocal.Select(static link => link + "\n")));
    }

    /// <summary>Keeps the tables of the previous agent whose drains can continue. The others are strays.</summary>
    /// <param name="configured">The virtual IPs.</param>
    public void TakeOver(RouteSocket routes, HashSet<IPAddress> configured)
    {
        if (!File.Exists(marker)) return;
        acceptingLocal.AddRange(File.ReadAllLines(marker).Intersect(
            routes.ListInterfaces().Select(static link => link.Name), StringComparer.Ordinal));
        var tables = ((listing ??= new()).ListTables() ?? []).ToHashSet();
        foreach (var found in routes.ListAddresses())
        {
            var rules = new DrainRules(found.Address);
            var isDraining = tables.Contains(rules.Silence().Id);
            if (!configured.Contains(found.Address) || (found.IsLeftBehind && !isDraining))
            {
                if (isDraining) routes.RemoveAddresses([found]);
                continue;
            }

            FilterTable[] kept = isDraining ? [rules.Silence(), rules.Local, rules.Forwarding] : [rules.Forwarding];
            foreach (var table in kept.Where(table => tables.Contains(table.Id)))
            {
                inherited.Add(table.Name);
                Keep(table.Id);
            }
        }

        if (inherited.Count == 0 && acceptingLocal.Count == 0) File.Delete(marker);
    }

    /// <summary>Loop: whether the previous agent has left this table for a drain. True only once.</summary>
    public bool TakeInherited(FilterTable table) => inherited.Remove(table.Name);

    public void Dispose()
    {
        netfilter?.Dispose();
        listing?.Dispose();
    }

    private static string SettingOf(string link) => $"ipv4/conf/{link}/accept_local";

    private static string AcceptLocalPath(string link) => $"/proc/sys/net/{SettingOf(link)}";

    private static void TryWrite(string path, string text)
    {
        // The interface is gone, and its setting with it; a marker that stays is harmless.
        FileErrors.Ignore(() => File.WriteAllText(path, text));
    }

    private void Keep(TableName table)
    {
        try
        {
            Kept.Keep(table, (listing ??= new()).RevisionOf(table));
        }
        catch (NetlinkException)
        {
            // The move must go on. With this revision, the table is installed again.
            Kept.Keep(table, revision: 0);
        }
    }

    private string? Record(string line)
    {
        try
        {
            if (line.Length > 0 || !File.Exists(marker)) File.AppendAllText(marker, line);
            return null;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return $"{marker} cannot be written: {refused.Message}";
        }
    }
}
