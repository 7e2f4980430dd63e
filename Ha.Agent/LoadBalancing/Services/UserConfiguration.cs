using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>A <c>bind</c> line in a user's file.</summary>
internal sealed record UserBind(BindAddress Address, bool IsV6Only, string Path, int Line);

/// <summary>What the user's own HAProxy files mean for the generated ones.</summary>
internal sealed class UserConfiguration
{
    private readonly List<UserBind> binds = [];
    private string section = "";

    public IReadOnlyList<UserBind> Binds => binds;

    /// <summary>Whether the <c>global</c> section has a log target.</summary>
    public bool HasLog { get; private set; }

    /// <summary>Whether such a target names the level info, which is that of requests.</summary>
    public bool LogsEachRequest { get; private set; }

    /// <summary>Whether it switches TLS session tickets off, which no later line can undo.</summary>
    public bool ForbidsTickets { get; private set; }

    /// <summary>Whether it sets <c>mworker-max-reloads</c>.</summary>
    public bool LimitsOldWorkers { get; private set; }

    /// <summary>Whether it sets <c>max-spread-checks</c>.</summary>
    public bool LimitsCheckSpread { get; private set; }

    /// <summary>Whether it loads Lua, or sets how that gets boolean samples.</summary>
    public bool ConfiguresLua { get; private set; }

    /// <summary>Whether it sets <c>unix-bind</c>, which moves unix sockets or gives them to another user.</summary>
    public bool ConfiguresSockets { get; private set; }

    /// <summary>The value of <c>maxconn</c>.</summary>
    public int? MaxConnections { get; private set; }

    /// <summary>The value of <c>tune.bufsize</c>.</summary>
    public int? BufferSize { get; private set; }

    /// <summary>The value of <c>localpeer</c>.</summary>
    public string? LocalPeer { get; private set; }

    /// <summary>Reads the files that HAProxy parses. Those in <paramref name="managed"/> override the disk.</summary>
    public static UserConfiguration Read(LocalHaproxy haproxy, IEnumerable<ManagedFile> managed, BlobStore blobs)
    {
        var hashes = managed.Where(static file => file.Origin == FileOrigin.User)
            .ToDictionary(static file => file.Path, static file => file.Hash, StringComparer.Ordinal);
        var added = hashes.Keys.Where(path => path.EndsWith(".cfg", StringComparison.Ordinal)
            && haproxy.Settings.ConfigPaths.Contains(Path.GetDirectoryName(path)));
        var language = new ConfigurationTokenizer(haproxy.Environment);
        var result = new UserConfiguration();
        foreach (var path in HaproxyFiles.Parsed(haproxy.Settings.Config).Union(added)
            .Where(path => !haproxy.Layout.Contains(path)))
        {
            var lines = hashes.TryGetValue(path, out var hash)
                ? Encoding.UTF8.GetString(blobs.Read(hash)).Split('\n') : HaproxyFiles.Lines([path]);
            foreach (var (index, words) in lines.Select(language.Cut).Index())
            {
                if (words.Count > 0 && !language.Change(words)) result.Take(words, path, index + 1);
            }
        }

        return result;
    }

    /// <summary>Whether a listener on the first address is a wildcard that includes the second.</summary>
    public static bool IsWildcardFor(IPAddress bound, IPAddress address, bool isV6Only) =>
        address.AddressFamily == AddressFamily.InterNetworkV6 ? bound.Equals(IPAddress.IPv6Any)
            : bound.Equals(IPAddress.Any) || (bound.Equals(IPAddress.IPv6Any) && !isV6Only);

    /// <summary>The line that binds a port. HAProxy would accept a second one, which takes its clients.</summary>
    public UserBind? FindBind(HostPort listen)
    {
        var address = IPAddress.Parse(listen.Host);
        return binds.Find(bind => bind.Address.Port <= listen.Port && listen.Port <= bind.Address.LastPort
            && (bind.Address.Address.Equals(address) || IsWildcardFor(bind.Address.Address, address, bind.IsV6Only)));
    }

    /// <summary>Adds the wildcards that a generated file binds.</summary>
    public void AddBindsOf(string path)
    {
        section = "frontend";
        foreach (var (index, line) in HaproxyFiles.Lines([path]).Index())
        {
            if (line.AsSpan().TrimStart().StartsWith("bind 0.0.0.0:"))
                Take([.. line.Split(' ', StringSplitOptions.RemoveEmptyEntries)], path, index + 1);
        }
    }

    private void Take(List<string> words, string path, int line)
    {
        if (HaproxyFileSearch.Sections.Contains(words[0])) section = words[0];
        else if (section == "global")
        {
            HasLog |= words[0] == "log";
            LogsEachRequest |= words[0] == "log" && words.Contains("info");
            ForbidsTickets |= words[0] == "ssl-default-bind-options" && words.Contains("no-tls-tickets");
            ConfiguresSockets |= words[0] == "unix-bind";
            LimitsOldWorkers |= words[0] == "mworker-max-reloads";
            LimitsCheckSpread |= words[0] == "max-spread-checks";
            ConfiguresLua |= words[0] is "lua-load" or "lua-load-per-thread" or "tune.lua.bool-sample-conversion";
            if (words is ["localpeer", var name]) LocalPeer = name;
            if (words is ["tune.bufsize", var size])
                BufferSize = Unsigned.Parse<int>(size) ?? (Unsigned.Parse<int>(size.TrimEnd('k', 'K')) << 10);
            if (words is ["maxconn", var text] && Unsigned.Parse<int>(text) is > 0 and var max) MaxConnections = max;
        }
        else if (words is ["bind", var addresses, ..])
        {
            binds.AddRange(addresses.Split(',').Select(BindAddress.Read).OfType<BindAddress>()
                .Select(address => new UserBind(address, words.Contains("v6only"), path, line)));
        }
    }
}
