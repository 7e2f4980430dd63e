namespace Ha.Core.Configuration.Reading;

/// <summary>The string formats of the cluster configuration.</summary>
internal static class Texts
{
    public const int MaxIdLength = 512;

    public static readonly TextShape Id = new("a valid ID", "use 1 to 512 printable characters without whitespace",
        @"^[^\u0000-\u0020\u007f-\u00a0\u2028\u2029]+$", MaxIdLength, IsWord);

    public static readonly TextShape NodeName = new("a valid node name", "use the name from ha.cf, in lowercase",
        "^[a-z0-9]([a-z0-9._-]*[a-z0-9])?$", 64, IsNodeName);

    public static readonly TextShape Agent = new("a valid resource type",
        "use `class:type` or `ocf:provider:type`, for example `builtin:vip` or `ocf:heartbeat:Filesystem`",
        @"^[a-z]+:[^\u0000-\u0020\u007f-\u00a0\u2028\u2029]+$", MaxIdLength, IsAgent);

    public static readonly TextShape AttributeName = new("a valid attribute name",
        "use only letters, digits, `_`, `-`, `.`, `:` and `#`", "^[A-Za-z0-9_.:#-]+$", 255,
        text => IsMadeOf(text, "_.:#-"));

    public static readonly TextShape ParameterName = new("a valid parameter name",
        "use only letters, digits, `_`, `-` and `.`", "^[A-Za-z0-9_.-]+$", 255, text => IsMadeOf(text, "_.-"));

    public static readonly TextShape Value = new("a valid value", "use at most 4,096 printable characters",
        @"^[^\u0000-\u0008\u000b-\u001f\u007f]*$", 4096,
        text => text.All(c => c is '\t' or '\n' or (>= ' ' and not '\u007f')));

    public static readonly TextShape Argument = new("a valid argument", "use 1 to 1,024 printable characters",
        @"^[^\u0000-\u001f\u007f]+$", 1024, text => text.Length > 0 && text.All(c => c is >= ' ' and not '\u007f'));

    public static readonly TextShape User = new("a valid user", "use `USER` or `USER:GROUP`",
        "^[A-Za-z0-9_.@-]+(:[A-Za-z0-9_.@-]+)?$", 128,
        text => text.Split(':') is { Length: <= 2 } names && names.All(name => IsMadeOf(name, "_.@-")));

    public static readonly TextShape FenceAgent = new("a valid fence agent name",
        "use an agent from the fence-agents package, for example `fence_ipmilan`", "^fence_[a-z0-9_]+$", 64,
        text => text.Length > 6 && text.StartsWith("fence_", StringComparison.Ordinal)
            && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '_'));

    public static readonly TextShape Endpoint = new("a valid etcd endpoint",
        "use a URL such as `https://192.168.1.9:2379`", "^https?://[A-Za-z0-9.:\\[\\]_-]+$", 255, IsEndpoint);

    public static readonly TextShape File = new("an absolute file path",
        "use a path such as `/etc/ha.d/arbiter/ca.pem`",
        @"^/[^\u0000-\u001f\u007f]+$", 1024,
        text => text.Length > 1 && text[0] == '/' && text.All(c => c is >= ' ' and not '\u007f'));

    public static readonly TextShape ArbiterName = new("a valid cluster name",
        "use only letters, digits, `_`, `-`, `.` and `+`",
        "^[A-Za-z0-9_.+-]+$", 255, text => IsMadeOf(text, "_.+-"));

    public static readonly TextShape WitnessAddress = new("a valid witness address",
        "use an IP address or a host name, such as `192.168.1.9` or `w1.example.com:8694`", @"^[A-Za-z0-9.:\[\]_-]+$",
        255, text => WitnessSetup.ParseAddress(text) is not null);

    public static readonly TextShape WitnessKey = new("a valid key", "let `ha-agent witness add` create it",
        "^[0-9a-f]{64}$", 2 * WitnessSetup.KeyLength,
        text => text.Length == 2 * WitnessSetup.KeyLength && text.All(char.IsAsciiHexDigitLower));

    public static readonly TextShape CalendarRange = new("a valid range", "use `N`, `N-M` or `N-`, for example `8-17`",
        "^[0-9]{1,4}(-([0-9]{1,4})?)?$", 9, IsRange);

    private static bool IsWord(string text) => text.Length > 0 && text.All(
        c => c is > ' ' and not (>= '\u007f' and <= '\u00a0') and not '\u2028' and not '\u2029');

    private static bool IsNodeName(string text) =>
        text.Length > 0 && IsAlphanumeric(text[0]) && IsAlphanumeric(text[^1])
        && text.All(c => IsAlphanumeric(c) || c is '.' or '_' or '-');

    private static bool IsAlphanumeric(char c) => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c);

    private static bool IsAgent(string text)
    {
        var colon = text.IndexOf(':', StringComparison.Ordinal);
        return colon > 0 && text[..colon].All(char.IsAsciiLetterLower) && IsWord(text[(colon + 1)..]);
    }

    public static bool IsMadeOf(string text, string others) =>
        text.Length > 0 && text.All(c => char.IsAsciiLetterOrDigit(c) || others.Contains(c, StringComparison.Ordinal));

    private static bool IsEndpoint(string text)
    {
        var host = text.StartsWith("http://", StringComparison.Ordinal) ? text[7..]
            : text.StartsWith("https://", StringComparison.Ordinal) ? text[8..] : "";
        return IsMadeOf(host, ".:[]_-");
    }

    private static bool IsRange(string text)
    {
        var bounds = text.Split('-');
        return bounds.Length <= 2 && IsNumber(bounds[0])
            && (bounds.Length == 1 || bounds[1].Length == 0 || IsNumber(bounds[1]));
    }

    private static bool IsNumber(string text) => text.Length is > 0 and <= 4 && text.All(char.IsAsciiDigit);
}
