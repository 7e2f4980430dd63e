using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Sockets;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Tries the TCP addresses of a configuration before a reload. <c>haproxy -c</c> binds nothing, and a new process that
/// cannot bind pauses all listeners of the old one while it retries. A probe never listens, so it takes no client.
/// </summary>
internal static class BindProbe
{
    private const int MaxPorts = 4096;
    private const int Stream = 1, FreeBind = 15;

    /// <summary>Describes the first address that HAProxy could not bind; null if none.</summary>
    /// <param name="config">Files and directories, separated by spaces.</param>
    /// <param name="worker">Process id of the current worker, whose listeners the new one inherits.</param>
    public static string? FindProblem(string config, IReadOnlyList<string> environment, int worker)
    {
        var inherited = new Lazy<List<IPEndPoint>>(() => Listeners.Of(worker));
        foreach (var (place, options) in Binds(HaproxyFiles.Lines(HaproxyFiles.Parsed(config)), environment)
            .Take(MaxPorts))
        {
            var errno = TryBind(place, options);
            if (errno == Errno.AddressInUse && !inherited.Value.Exists(own => Overlap(own, place)))
                return $"cannot bind {place}: another process is using the port. Free it, or choose another port.";
            if (errno == Errno.AddressNotAvailable && !inherited.Value.Contains(place))
            {
                return $"cannot bind {place}: this node does not have that address. Correct the address or, for a "
                    + "virtual IP, add `transparent` to the bind line.";
            }
        }

        return null;
    }

    private static bool Overlap(IPEndPoint left, IPEndPoint right) => left.Port == right.Port
        && (left.Address.Equals(right.Address) || IsWildcard(left.Address) || IsWildcard(right.Address));

    public static bool IsWildcard(IPAddress address) =>
        address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);

    // Skips what HAProxy may not bind, or not here: conditional blocks, disabled proxies, other network namespaces.
    public static IEnumerable<(IPEndPoint Place, List<string> Options)> Binds(
        IEnumerable<string> lines, IReadOnlyList<string> environment)
    {
        var language = new ConfigurationTokenizer(environment);
        var (binds, section) = (new List<List<string>>(), new List<List<string>>());
        var (kind, depth, disabled, disabledByDefault) = ("", 0, false, false);
        foreach (var words in lines.Select(language.Cut).Append(["global"]))
        {
            if (words.Count == 0 || language.Change(words)) continue;
            if (HaproxyFileSearch.Sections.Contains(words[0]))
            {
                if (kind is "frontend" or "listen" && !disabled) binds.AddRange(section);
                disabledByDefault |= kind == "defaults" && disabled;
                (kind, disabled, section) = (words[0], disabledByDefault, []);
            }
            else if (words[0] is ".if" or ".endif") depth += words[0] == ".if" ? 1 : -1;
            else if (words[0] == "disabled") disabled = true;
            else if (words[0] == "enabled" && depth == 0) disabled = false;
            else if (words is ["bind", _, ..] && depth == 0 && !words.Contains("namespace")) section.Add(words);
        }

        return from words in binds
               from bind in words[1].Split(',').Select(BindAddress.Read).OfType<BindAddress>()
               from port in Enumerable.Range(bind.Port, Math.Max(1, bind.LastPort - bind.Port + 1))
               select (new IPEndPoint(bind.Address, port), words);
    }

    // With the socket options that HAProxy sets. Any other error than the two above says nothing about the reload.
    public static int TryBind(IPEndPoint place, List<string> options)
    {
        var six = place.AddressFamily == AddressFamily.InterNetworkV6;
        var socket = Libc.Socket(six ? Libc.InterNetwork6 : Libc.InterNetwork, Stream | Libc.SocketCloseOnExec, 0);
        if (socket < 0) return Errno.None;
        _ = Libc.SetOption(socket, Libc.SocketLevel, Libc.ReuseAddress, 1);
        _ = Libc.SetOption(socket, Libc.SocketLevel, Libc.ReusePort, 1);
        if (options.Contains("transparent")) _ = Libc.SetOption(socket, Libc.Ip, FreeBind, 1);
        if (six && (options.Contains("v6only") || options.Contains("v4v6")))
            _ = Libc.SetOption(socket, Libc.Ip6, Libc.Ip6Only, options.Contains("v6only") ? 1 : 0);
        var errno = options.SkipWhile(static word => word != "interface").ElementAtOrDefault(1) is { } device
            ? Libc.SetOption(socket, Libc.SocketLevel, Libc.BindToDevice, Encoding.UTF8.GetBytes(device)) : Errno.None;
        if (errno == Errno.None) errno = Libc.Bind(socket, RawSocketAddress.Of(place.Address, place.Port, 0));
        _ = Libc.Close(socket);
        return errno;
    }
}
