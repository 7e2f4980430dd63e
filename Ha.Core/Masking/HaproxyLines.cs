using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Ha.Core.Masking;

/// <summary>
/// Masks a line of <c>haproxy.cfg</c> from the first word that is not known to be safe. Keywords, the names of proxies
/// and servers, addresses, ports, limits and timeouts stay.
/// </summary>
public static partial class HaproxyLines
{
    // The word after these is a name that the statistics show as well.
    private static readonly FrozenSet<string> Named = Tokenize(
        "frontend backend listen server default_backend use_backend");

    // Numbers and addresses are safe only in these lines: elsewhere a number may be a PIN.
    private static readonly FrozenSet<string> Numeric = Tokenize(
        "bind server default-server timeout maxconn fullconn retries nbthread backlog log source");

    private static readonly FrozenSet<string> Directives = Tokenize(
        "global defaults mode balance option no daemon master-worker acl http-request http-response tcp-request "
        + "tcp-response http-check tcp-check stats setenv presetenv userlist user group cookie redirect errorfile "
        + "stick stick-table peers peer resolvers nameserver compression chroot pidfile log-format description "
        + "hash-type http-reuse retry-on");

    private static readonly FrozenSet<string> Keywords = Tokenize(
        "http tcp global option roundrobin leastconn first source random static-rr uri check inter fastinter downinter "
        + "rise fall weight backup disabled maxconn port ssl verify none required send-proxy send-proxy-v2 v4v6 "
        + "accept-proxy transparent connect client server queue tunnel http-request http-keep-alive client-fin "
        + "server-fin httplog tcplog httpchk dontlognull forwardfor redispatch http-server-close tcp-check send expect "
        + "auth enable if unless set-header add-header del-header deny allow redirect consistent map-based never safe "
        + "aggressive always conn-failure empty-response response-timeout all-retryable-errors abortonclose "
        + "allbackups log-health-checks prefer-last-server http-buffer-request httpclose tcpka mode");

    public static bool IsSafe(string line) => SafeLength(line) == line.Length;

    public static bool IsKeyword(string word) =>
        Keywords.Contains(word) || Named.Contains(word) || Numeric.Contains(word) || Directives.Contains(word);

    public static FileDifference Mask(FileDifference file) => file with { Lines = Mask(file.Lines) };

    public static ImmutableArray<ComparedLine> Mask(ImmutableArray<ComparedLine> lines) =>
        [.. lines.Select(static line => line with { Text = Mask(line.Text) })];

    public static string Mask(string line) => SafeLength(line) is var end && end == line.Length ? line
        : $"{line[..end]}{(line[end] == '#' ? "# " : "")}{SafeValues.Mask}";

    /// <summary>Where the first word begins that is not known to be safe.</summary>
    public static int SafeLength(string line)
    {
        var words = Word().Matches(line);
        if (words.Count == 0) return line.Length;
        var first = words[0].Value;
        var kept = Named.Contains(first) || Numeric.Contains(first) || Directives.Contains(first) ? 1 : 0;
        while (kept > 0 && kept < words.Count && IsSafe(first, kept, words[kept].Value)) kept++;
        return kept == words.Count ? line.Length : words[kept].Index;
    }

    private static bool IsSafe(string directive, int position, string word) => Keywords.Contains(word)
        || (position == 1 && Named.Contains(directive) && Name().IsMatch(word))
        || (position == 2 && directive == "server" && Name().IsMatch(word))
        || (Numeric.Contains(directive) && NumberOrAddress().IsMatch(word));

    private static FrozenSet<string> Tokenize(string list) => list.Split(' ').ToFrozenSet(StringComparer.Ordinal);

    [GeneratedRegex(@"\S+", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex Word();

    [GeneratedRegex(@"^[a-z0-9_.:-]+\z", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex Name();

    [GeneratedRegex(@"^(\d+(us|ms|s|m|h|d)?|\d+(\.\d+){3}|(\*|[\d.]*|\[?[0-9a-f]*:[0-9a-f:]+\]?):\d+(-\d+)?"
        + @"(,unix@/run/haproxy-test\.[0-9a-f._]+\.sock)?)\z", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex NumberOrAddress();
}
