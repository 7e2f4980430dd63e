using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Installs and removes what a drain changes on the host: the nftables tables of <see cref="DrainRules"/>, and
/// <c>accept_local</c> of an interface. Used by one thread at a time.
/// </summary>
/// <remarks>
/// A marker file records that there may be changes, so that the next agent continues or undoes them
/// (<see cref="RemoveLeftOvers"/>). It lists the interfaces whose <c>accept_local</c> was switched on.
/// </remarks>
/// <param name="nft">Runs a script and returns its error; null: <see cref="PacketFilter"/> does.</param>
internal sealed class ClientPaths(string marker, Func<string, string?>? nft = null) : IDisposable
{
    // NFT_MSG_GETTABLE of the subsystem nftables, and NFTA_TABLE_NAME.
    private const ushort GetTables = 0xA01;
    private const ushort TableName = 1;

    // Short, because the same thread renews the leases.
    private static readonly TimeSpan NftTimeout = TimeSpan.FromSeconds(1);

    private static readonly string[] Prefixes =
        [DrainRules.SilentPrefix, DrainRules.ForwardingPrefix, DrainRules.LocalPrefix, DrainRules.ReturningPrefix];

    private readonly HashSet<string> acceptingLocal = new(StringComparer.Ordinal);
    private readonly HashSet<string> inherited = new(StringComparer.Ordinal);
    private NetlinkSocket? netfilter;

    /// <summary>Replaces a table, and runs further commands in the same transaction.</summary>
    /// <returns>The error; null on success.</returns>
    public string? Install(FilterTable table, string commands = "") => Run(table.Removal + table.Definition + commands);

    /// <summary>Removes tables, whether or not they exist.</summary>
    public void Remove(params IEnumerable<FilterTable> tables) =>
        Run(string.Concat(tables.Select(static table => table.Removal)));

    /// <returns>The error; null on success.</returns>
    public string? Run(string script) =>
        Record("") ?? (nft is null ? PacketFilter.Run(script, NftTimeout) : nft(script));

    /// <returns>The error; null on success.</returns>
    public string? Add(FilterSet set, IEnumerable<ClientConnection> connections) =>
        set.Add(netfilter ??= new NetlinkSocket(NetlinkSocket.Netfilter), connections) is not Errno.None and var errno
            ? $"the kernel rejected the open connections: {Errno.Text(errno)}" : null;

    /// <summary>The agent's tables that the kernel has; null if it cannot be queried. Does not run nft.</summary>
    public List<FilterTable>? ListTables()
    {
        var tables = new List<FilterTable>();
        netfilter ??= new NetlinkSocket(NetlinkSocket.Netfilter);
        var errno = netfilter.Exchange(netfilter.Begin(GetTables, NetlinkSocket.Dump, [0, 0, 0, 0]), body =>
        {
            var name = Encoding.UTF8.GetString(NetlinkMessage.Find(body[4..], TableName).TrimEnd((byte)0));
            var family = body[0] switch { 3 => "arp", 5 => "netdev", 10 => "ip6", _ => null };
            if (family is not null && Array.Exists(Prefixes, prefix => name.StartsWith(prefix, StringComparison.Ordinal)
                && name[prefix.Length..].All(char.IsAsciiHexDigit))) tables.Add(new FilterTable(family, name));
        });
        return errno == Errno.None ? tables : null;
    }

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

    /// <summary>Undoes every <see cref="AcceptLocal"/>.</summary>
    public void RestoreAcceptLocal()
    {
        if (acceptingLocal.Count == 0) return;
        foreach (var link in acceptingLocal) TryWrite(AcceptLocalPath(link), "0");
        acceptingLocal.Clear();
        TryWrite(marker, "");
    }

    /// <summary>Undoes the changes of the previous agent, except for the drains that can continue.</summary>
    /// <param name="configured">The virtual IPs.</param>
    public void RemoveLeftOvers(RouteSocket routes, HashSet<IPAddress> configured)
    {
        if (!File.Exists(marker)) return;
        acceptingLocal.UnionWith(File.ReadAllLines(marker).Intersect(
            routes.ListInterfaces().Select(static link => link.Name), StringComparer.Ordinal));
        var tables = (ListTables() ?? []).ToDictionary(static table => table.Name, StringComparer.Ordinal);
        foreach (var found in routes.ListAddresses())
        {
            var rules = new DrainRules(found.Address);
            var isDraining = tables.ContainsKey(rules.Silence().Name);
            if (!configured.Contains(found.Address) || (found.IsLeftBehind && !isDraining))
            {
                if (isDraining) routes.RemoveAddresses([found]);
                continue;
            }

            FilterTable[] kept = isDraining ? [rules.Silence(), rules.Local, rules.Forwarding] : [rules.Forwarding];
            inherited.UnionWith(kept.Select(static table => table.Name).Where(tables.Remove));
        }

        if (!inherited.Any(static name => name.StartsWith(DrainRules.LocalPrefix, StringComparison.Ordinal)))
            RestoreAcceptLocal();
        if ((tables.Count == 0 || Run(string.Concat(tables.Values.Select(static table => table.Removal))) is null)
            && inherited.Count == 0) File.Delete(marker);
    }

    /// <summary>Loop: whether the previous agent has left this table for a drain. True only once.</summary>
    public bool TakeInherited(FilterTable table) => inherited.Remove(table.Name);

    public void Dispose() => netfilter?.Dispose();

    private static string AcceptLocalPath(string link) => $"/proc/sys/net/ipv4/conf/{link}/accept_local";

    private static void TryWrite(string path, string text)
    {
        // The interface is gone, and its setting with it; a marker that stays is harmless.
        FileErrors.Ignore(() => File.WriteAllText(path, text));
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
