namespace Ha.Core.Model;

/// <summary>The parameters of <c>builtin:haproxy</c>, shared by configuration validation and the agent.</summary>
public static class HaproxyParameters
{
    public const string Type = "builtin:haproxy";

    /// <summary>The systemd service that runs HAProxy. If omitted, the agent starts the process itself.</summary>
    public const string Unit = "unit";

    public const string DistributionUnit = "haproxy.service";

    /// <summary>Its configuration files and directories, separated by spaces.</summary>
    public const string Config = "config";

    public const string DefaultConfig = "/etc/haproxy/haproxy.cfg";

    public const string Binary = "binary";

    public const string DefaultBinary = "/usr/sbin/haproxy";

    /// <summary>Path of the master socket. Default: in the agent's runtime directory.</summary>
    public const string Socket = "socket";

    /// <summary>The kernel allows 107 bytes, and HAProxy first creates the socket under a longer name.</summary>
    public const int MaxSocketLength = 90;

    /// <summary>URL to request through HAProxy. If omitted, only the socket is queried.</summary>
    public const string CheckUrl = "check_url";

    public static readonly WholeNumber CheckInterval = new("check_interval", 1000, 100, 60_000, "milliseconds");

    public static readonly WholeNumber CheckTimeout = new("check_timeout", 1000, 50, 60_000, "milliseconds");

    /// <summary>How long sessions may continue during a stop; 0 drops them.</summary>
    public static readonly WholeNumber StopGrace = new("stop_grace", 0, 0, 3600, "seconds");

    public static readonly ImmutableArray<WholeNumber> Numbers = [CheckInterval, CheckTimeout, StopGrace];

    public static readonly ImmutableArray<string> Names =
        [Unit, Config, Binary, Socket, CheckUrl, .. Numbers.Select(static number => number.Name)];

    /// <summary>The parameters that the command line of a <see cref="Unit"/> replaces.</summary>
    public static readonly ImmutableArray<string> SetByUnit = [Config, Binary, Socket];

    /// <summary>The values that a reload cannot change. Only the agent reads the other parameters.</summary>
    public static string?[] OfCommandLine(ImmutableSortedDictionary<string, string> values) =>
    [
        values.GetValueOrDefault(Unit), values.GetValueOrDefault(Binary, DefaultBinary),
        values.GetValueOrDefault(Socket), .. ConfigPaths(values.GetValueOrDefault(Config, DefaultConfig)),
    ];

    public static bool IsUnit(string text) => text.Length <= 255 && text.EndsWith(".service", StringComparison.Ordinal)
        && char.IsAsciiLetterOrDigit(text[0]) && !text.EndsWith("@.service", StringComparison.Ordinal)
        && text.All(static c => char.IsAsciiLetterOrDigit(c) || c is '_' or '.' or '@' or '-');

    /// <summary>The paths in a value of <see cref="Config"/>, in the order in which HAProxy reads them.</summary>
    public static string[] ConfigPaths(string config) =>
        config.Split(' ', StringSplitOptions.RemoveEmptyEntries) is { Length: > 0 } paths ? paths : [config];

    /// <summary>Whether a path is absolute and free of <c>.</c>, <c>..</c> and HAProxy's special characters.</summary>
    public static bool IsPath(string text) => text.Length is > 1 and <= 255 && text[0] == '/' && text[^1] != '/'
        && text.All(static c => c is > ' ' and < '\u007F' and not ',' and not ':')
        && text.Split('/').Skip(1).All(static part => part.Length > 0 && part is not "." and not "..");

    /// <summary>Parses <c>http://ADDRESS[:PORT][/PATH]</c> with a numeric address; null if invalid.</summary>
    public static HaproxyCheckUrl? ReadUrl(string text)
    {
        const string scheme = "http://";
        if (text.Length > 512 || !text.StartsWith(scheme, StringComparison.Ordinal)
            || text.Any(static c => c is <= ' ' or >= '\u007F' or '#')) return null;
        var rest = text[scheme.Length..];
        var slash = rest.IndexOf('/', StringComparison.Ordinal);
        var (place, path) = slash < 0 ? (rest, "/") : (rest[..slash], rest[slash..]);
        string host, port;
        if (place.StartsWith('['))
        {
            var end = place.IndexOf(']', StringComparison.Ordinal);
            if (end < 0) return null;
            (host, port) = (place[1..end], place[(end + 1)..]);
            if (IpText.CanonicalV6(host) is null) return null;
        }
        else
        {
            var colon = place.IndexOf(':', StringComparison.Ordinal);
            (host, port) = colon < 0 ? (place, "") : (place[..colon], place[colon..]);
            if (!IpText.TryParseV4(host, out _)) return null;
        }

        if (port.Length == 0) return new HaproxyCheckUrl(host, 80, path);
        return port.Length is > 1 and <= 6 && port[0] == ':'
            && Unsigned.TryParse(port.AsSpan(1), out ushort number)
            && number > 0 ? new HaproxyCheckUrl(host, number, path) : null;
    }
}

/// <summary>The target of a health probe sent through HAProxy.</summary>
/// <param name="Address">IPv4 or IPv6 address, without brackets.</param>
/// <param name="Path">Path and query.</param>
public sealed record HaproxyCheckUrl(string Address, int Port, string Path);
