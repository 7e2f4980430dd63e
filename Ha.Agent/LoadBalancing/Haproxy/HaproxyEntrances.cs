using Ha.Agent.Linux.Interop;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>A port on which HAProxy serves clients. A port that expects the PROXY protocol counts as plain TCP.
/// </summary>
/// <param name="IsTls">Whether a client begins with a TLS handshake.</param>
/// <param name="IsHttp">Whether a client begins with an HTTP/1 request.</param>
/// <param name="HasDefaultRoute">Whether the frontend has a destination for requests that match no rule.</param>
/// <param name="DropsFrequentClients">Whether a rate limit rejects clients in a way that resembles an outage.</param>
internal sealed record FrontendPort(
    int Number, bool IsTls, bool IsHttp, bool HasDefaultRoute, bool DropsFrequentClients)
{
    /// <summary>Whether the frontend is generated for load-balanced services.</summary>
    public bool IsGenerated { get; init; }
}

/// <summary>
/// The ports on which an HAProxy serves clients, according to its configuration. Frontends that only report on HAProxy
/// itself are omitted. The configuration is read again when it has changed.
/// </summary>
/// <param name="config">Files and directories, separated by spaces.</param>
internal sealed class HaproxyEntrances(string config, IReadOnlyList<string> environment)
{
    private const int HttpPort = 80;

    /// <summary>A longer range is represented by its first and last port.</summary>
    private const int MaxRange = 16;

    private ImmutableArray<SeenFile> seen = [];
    private ImmutableArray<Bind> binds = [];
    private bool hasSections;

    /// <summary>Whether the configuration can be read and is not empty.</summary>
    public bool IsReadable
    {
        get
        {
            Refresh();
            return hasSections;
        }
    }

    /// <summary>The plain HTTP port of an address, preferably 80; null if there is none.</summary>
    public int? PortOf(IPAddress address)
    {
        var ports = PortsOf(address).Where(static port => port.IsHttp).Select(static port => port.Number).ToList();
        return ports.Count == 0 ? null : ports.Contains(HttpPort) ? HttpPort : ports[0];
    }

    /// <summary>All ports of an address, in the order of the configuration.</summary>
    public IEnumerable<FrontendPort> PortsOf(IPAddress address)
    {
        Refresh();
        return binds.Where(bind => bind.Covers(address)).Select(static bind => bind.Port);
    }

    private void Refresh()
    {
        ImmutableArray<SeenFile> now =
            [.. HaproxyFiles.Parsed(config).Select(static path => new SeenFile(path, FileStatus.Of(path)))];
        if (!now.AsSpan().SequenceEqual(seen.AsSpan()))
            (seen, (binds, hasSections)) = (now, Read(HaproxyFiles.Lines(now.Select(static file => file.Path))));
    }

    private (ImmutableArray<Bind> Binds, bool HasSections) Read(IEnumerable<string> lines)
    {
        var language = new ConfigurationTokenizer(environment);
        var found = ImmutableArray.CreateBuilder<Bind>();
        var section = new Section("", defaults: null);
        var namedDefaults = new Dictionary<string, Section>(StringComparer.Ordinal);
        Section? lastDefaults = null;
        foreach (var words in lines.Select(language.Cut).Where(static words => words.Count > 0))
        {
            if (language.Change(words)) continue;
            if (HaproxyFileSearch.Sections.Contains(words[0]))
            {
                found.AddRange(section.ClientBinds());
                var isDefaults = words[0] == "defaults";
                section = new Section(words[0], words is [_, .., "from", var parent]
                    ? namedDefaults.GetValueOrDefault(parent) : isDefaults ? null : lastDefaults)
                {
                    IsGenerated = words is [_, var title, ..] && ProxyNames.IsGenerated(title),
                };
                if (isDefaults) lastDefaults = section;
                if (isDefaults && words is [_, not "from" and var name, ..]) namedDefaults[name] = section;
            }
            else section.Take(words);
        }

        found.AddRange(section.ClientBinds());
        return (found.ToImmutable(), section.Kind.Length > 0);
    }

    private sealed class Section(string kind, Section? defaults)
    {
        private readonly List<List<string>> bindLines = [];
        private bool hasRules, isDisabled;
        private bool tracksClients = defaults?.tracksClients ?? false, dropsClients = defaults?.dropsClients ?? false;

        public string Kind => kind;

        public bool IsGenerated { get; init; }

        private string Mode { get; set; } = defaults?.Mode ?? "tcp";

        private bool HasDefaultRoute { get; set; } = defaults?.HasDefaultRoute ?? false;

        public void Take(List<string> words)
        {
            if (words is ["mode", var given, ..]) Mode = given;
            else if (words is ["bind", _, ..]) bindLines.Add(words);
            else if (words is ["disabled"]) isDisabled = true;
            else if (words is ["default_backend" or "server" or "server-template", ..]) HasDefaultRoute = true;
            else if (words is ["use_backend" or "redirect", ..] or ["http-request", "redirect" or "return", ..])
                hasRules = true;
            else if (words is ["tcp-request" or "http-request", ..])
            {
                tracksClients |= words.Exists(static word => word.StartsWith("track-sc", StringComparison.Ordinal));
                dropsClients |= words.Exists(static word =>
                    word is "reject" or "silent-drop" or "tarpit" or "502" or "503" or "504");
            }
        }

        public IEnumerable<Bind> ClientBinds() =>
            kind is "frontend" or "listen" && (hasRules || HasDefaultRoute) && !isDisabled
                ? bindLines.SelectMany(Binds) : [];

        private IEnumerable<Bind> Binds(List<string> words)
        {
            var isDirect = !words.Contains("accept-proxy") && !words.Contains("accept-netscaler-cip");
            var isTls = isDirect && words.Contains("ssl");
            var isHttp = isDirect && !isTls && Mode == "http" && !words.Contains("h2");
            return words[1].Split(',').Select(BindAddress.Read).OfType<BindAddress>().SelectMany(Numbers,
                (address, number) => new Bind(address.Address, !words.Contains("v6only"),
                    new FrontendPort(number, isTls, isHttp, HasDefaultRoute, tracksClients && dropsClients)
                    {
                        IsGenerated = IsGenerated,
                    }));
        }

        private static IEnumerable<int> Numbers(BindAddress range) => (range.LastPort - range.Port) switch
        {
            _ when range.Port == 0 => [],
            < 0 => [],
            < MaxRange and var more => Enumerable.Range(range.Port, more + 1),
            _ => [range.Port, range.LastPort],
        };
    }

    private sealed record Bind(IPAddress Address, bool IsDualStack, FrontendPort Port)
    {
        public bool Covers(IPAddress address) => Address.Equals(address)
            || (Address.Equals(IPAddress.Any) && address.AddressFamily == AddressFamily.InterNetwork)
            || (Address.Equals(IPAddress.IPv6Any)
                && (IsDualStack || address.AddressFamily == AddressFamily.InterNetworkV6));
    }
}
