using System.Net;
using System.Text.RegularExpressions;

namespace Ha.Core.Masking;

/// <summary>
/// The configured values that every token may read. A parameter is safe only when both its name and the form of its
/// value are listed here; all others are masked.
/// </summary>
public static partial class SafeValues
{
    public const string Mask = SecretParameters.Hidden;
    public const int TimeoutMs = 10_000;
    public const RegexOptions Options = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase;

    public static string Parameter(string name, string value)
    {
        if (SecretParameters.IsSecret(name)) return Mask;
        if (name is "url" or HaproxyParameters.CheckUrl) return Url(value);
        return Switch().IsMatch(value)
            || (HostName().IsMatch(name) && (IsAddress(value) || Word().IsMatch(value)))
            || (NumberName().IsMatch(name) && Number().IsMatch(value))
            || (PathName().IsMatch(name) && AbsolutePath().IsMatch(value))
            || (WordName().IsMatch(name) && Word().IsMatch(value)) ? value : Mask;
    }

    public static string Argument(string value) => IsAddress(value) ? value : Mask;

    /// <summary>Keeps the program of a file set's command, its options without values, and the usual verbs.</summary>
    public static ImmutableArray<string> Command(ImmutableArray<string> words) =>
    [
        .. words.Select((word, index) => index == 0 || IsAddress(word) || IsSystemPath(word)
            || CommandWord().IsMatch(word)
            || (words[0].Split('/')[^1] is "systemctl" or "service" && Word().IsMatch(word)) ? word : Mask),
    ];

    /// <summary>Whether a response header only instructs browsers, and so holds no credential.</summary>
    public static bool IsBrowserPolicy(string header) => BrowserPolicy().IsMatch(header);

    /// <summary>The path of a file, as opposed to that of a URL, or Base64 that begins with a slash.</summary>
    public static bool IsSystemPath(string value) => SystemPath().IsMatch(value);

    /// <summary>Keeps scheme, host and port. User, path and query can each hold a credential.</summary>
    public static string Url(string value) => UrlParts().Match(value) is { Success: true } url
        ? $"{url.Groups["scheme"]}{(url.Groups["user"].Success ? $"{Mask}@" : "")}{url.Groups["host"]}"
            + (url.Groups["rest"].Value is "" or "/" ? url.Groups["rest"].Value : $"/{Mask}")
        : Mask;

    /// <summary>An IP address, with or without a prefix length.</summary>
    public static bool IsAddress(string value) =>
        AddressForm().Match(value) is { Success: true } form && IPAddress.TryParse(form.Groups["ip"].ValueSpan, out _);

    [GeneratedRegex(@"^(?<ip>\d+(\.\d+){3}|[0-9a-f]*:[0-9a-f:.]+)(/\d{1,3})?\z", Options, TimeoutMs)]
    private static partial Regex AddressForm();

    [GeneratedRegex(@"^(-[a-z]|--[a-z-]+|reload|restart|graceful|configtest|check|validate)\z", Options, TimeoutMs)]
    private static partial Regex CommandWord();

    [GeneratedRegex(@"^(access-control-[a-z-]+|cross-origin-[a-z]+-policy|(content-security|permissions|referrer)"
        + @"-policy|strict-transport-security|x-(content-type-options|frame-options|robots-tag|xss-protection)"
        + @"|cache-control|content-(language|type)|expires|pragma|vary|alt-svc)\z", Options, TimeoutMs)]
    private static partial Regex BrowserPolicy();

    [GeneratedRegex(@"^/(bin|data|dev|etc|home|lib|mnt|opt|proc|root|run|sbin|srv|sys|tmp|usr|var)(/[\w.+@-]*)*\z",
        Options, TimeoutMs)]
    private static partial Regex SystemPath();

    // An @ after the host may be part of a password that contains a slash: such a URL does not match.
    [GeneratedRegex(@"^(?<scheme>[a-z][a-z0-9+.-]*://)(?<user>[^/?#]*@)?(?<host>([a-z0-9.-]+|\[[0-9a-f:.]+\])"
        + @"(:\d{1,5})?)(?<rest>[/?#][^@]*)?\z", Options, TimeoutMs)]
    private static partial Regex UrlParts();

    [GeneratedRegex(@"^(true|false|yes|no|on|off|0|1|)\z", Options, TimeoutMs)]
    private static partial Regex Switch();

    [GeneratedRegex(@"^(ip|ipaddr|ipv6addr|addr|address|host|hostname|server|source|answer|broadcast|gateway"
        + @"|destination|netmask|cidr_netmask)\z", Options, TimeoutMs)]
    private static partial Regex HostName();

    [GeneratedRegex(@"(port|timeout|interval|delay|wait|grace|count|repeat|retries|lifetime|lease|drain"
        + @"|refresh|probes|debounce|^(prefix|days|least|status|maxAge))(_ms|_s)?\z", Options, TimeoutMs)]
    private static partial Regex NumberName();

    [GeneratedRegex(@"^\d{1,7}(ms|s|m|min|h|d)?([,-]\d{1,5})*\z", Options, TimeoutMs)]
    private static partial Regex Number();

    [GeneratedRegex(@"^(config|configfile|binary|socket|device|directory|path|pid|pidFile|ca)\z", Options, TimeoutMs)]
    private static partial Regex PathName();

    [GeneratedRegex(@"^/[a-z0-9_./+-]*( +/[a-z0-9_./+-]*)*\z", Options, TimeoutMs)]
    private static partial Regex AbsolutePath();

    [GeneratedRegex(@"^(interface|mac_interface|nic|label|iflabel|fstype|unit|record|state|name|driver|region"
        + @"|instance\..+)\z", Options, TimeoutMs)]
    private static partial Regex WordName();

    [GeneratedRegex(@"^[a-z0-9][a-z0-9_.-]*(:\d{1,5})?\z", Options, TimeoutMs)]
    private static partial Regex Word();
}
