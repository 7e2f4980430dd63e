using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Interop;

namespace Ha.Agent.Haproxy;

/// <summary>
/// Where an HAProxy takes its clients' requests in plain HTTP, as its configuration says. TLS, other protocols, and
/// what only tells of HAProxy itself are left out. One object reads one configuration, again when it has changed.
/// </summary>
/// <param name="config">Files and directories, separated by spaces.</param>
/// <param name="environment">NAME=value entries that HAProxy gets.</param>
internal sealed class HaproxyEntrances(string config, IReadOnlyList<string> environment)
{
    private const int HttpPort = 80;
    private ImmutableArray<SeenFile> seen = [];
    private ImmutableArray<Entrance> known = [];

    /// <summary>The port at which clients of an address ask: 80 if it is one; null: there is none.</summary>
    public int? PortOf(IPAddress address)
    {
        ImmutableArray<SeenFile> now =
            [.. HaproxyFiles.Parsed(config).Select(static path => new SeenFile(path, FileStatus.Of(path)))];
        if (!now.AsSpan().SequenceEqual(seen.AsSpan()))
            (seen, known) = (now, Read(HaproxyFiles.Lines(now.Select(static file => file.Path))));
        var ports = known.Where(one => one.IsOf(address)).Select(static one => one.Port).ToList();
        return ports.Count == 0 ? null : ports.Contains(HttpPort) ? HttpPort : ports[0];
    }

    private ImmutableArray<Entrance> Read(IEnumerable<string> lines)
    {
        var language = new ConfigurationWords(environment);
        var found = ImmutableArray.CreateBuilder<Entrance>();
        var section = new Section("", "");
        var preset = "tcp";
        foreach (var words in lines.Select(language.Cut).Where(static words => words.Count > 0))
        {
            if (language.Change(words)) continue;
            if (HaproxyFileSearch.Sections.Contains(words[0]))
            {
                found.AddRange(section.ForClients);
                if (section.Kind == "defaults") preset = section.Mode;
                section = new Section(words[0], words[0] == "defaults" ? "tcp" : preset);
            }
            else section.Take(words);
        }

        found.AddRange(section.ForClients);
        return found.ToImmutable();
    }

    /// <summary>A section under way.</summary>
    private sealed class Section(string kind, string mode)
    {
        private readonly List<Entrance> entrances = [];
        private bool serves;

        public string Kind => kind;

        public string Mode { get; private set; } = mode;

        public IEnumerable<Entrance> ForClients => serves && Mode == "http" ? entrances : [];

        public void Take(List<string> words)
        {
            if (words is ["mode", var said, ..]) Mode = said;
            else if (kind is not ("frontend" or "listen")) return;
            else if (words is ["bind", var places, ..] && !words.Contains("ssl") && !words.Contains("accept-proxy"))
                entrances.AddRange(places.Split(',').Select(one => Entrance.Read(one, words)).OfType<Entrance>());
            else if (words is ["default_backend" or "use_backend" or "server" or "redirect", ..]
                or ["http-request", "redirect" or "return", ..]) serves = true;
        }
    }

    private sealed record Entrance(IPAddress Address, int Port, bool IsForBoth)
    {
        public static Entrance? Read(string place, List<string> words) =>
            BindAddress.Read(place) is { } bind ? new(bind.Address, bind.Port, words.Contains("v4v6")) : null;

        public bool IsOf(IPAddress address) => Address.Equals(address)
            || (Address.Equals(IPAddress.Any) && address.AddressFamily == AddressFamily.InterNetwork)
            || (Address.Equals(IPAddress.IPv6Any)
                && (IsForBoth || address.AddressFamily == AddressFamily.InterNetworkV6));
    }
}
