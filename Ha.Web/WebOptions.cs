using Ha.Core.Primitives;

namespace Ha.Web;

/// <summary>
/// The settings of ha-web: command line, environment (<c>api</c>, <c>state-dir</c>, …) or appsettings.json.
/// </summary>
internal sealed record WebOptions
{
    public const string DefaultStateDirectory = "/var/lib/ha-appliance/web";
    public const int MaxApis = 16;

    public const string Usage =
        """
        usage: ha-web --api https://NODE:8443[,https://NODE:8443…] [--urls http://0.0.0.0:8080]
                      [--state-dir DIR] [--api-fingerprint SHA256[,SHA256…]] [--idle-timeout SECONDS]

          --api              Connect to these APIs, one URL per node. The first one that responds is used.
          --urls             Listen on these URLs. Default: http://127.0.0.1:8080
          --state-dir        Store cookie keys and known API certificates here. Give all nodes the same keys directory
                             to stay signed in after a failover. Default: /var/lib/ha-appliance/web
          --api-fingerprint  Accept only API certificates with these SHA-256 fingerprints. Default: accept a certificate
                             that the system trusts, or the first one seen at each address.
          --idle-timeout     Free the memory after this time without a connection, until the next one arrives.
                             Requires systemd-socket-activate. Default: 0, which keeps the server running.
          --Section:Key=VALUE  Override an appsettings.json setting, such as --Kestrel:Certificates:Default:Path=…
        """;

    /// <summary>API addresses in the order in which they are tried. Never empty.</summary>
    public required ImmutableArray<Uri> Apis { get; init; }

    /// <summary>Stores cookie keys and pinned certificates.</summary>
    public required string StateDirectory { get; init; }

    /// <summary>SHA-256 fingerprints, upper-case hexadecimal; empty: trust on first use.</summary>
    public required ImmutableArray<string> Fingerprints { get; init; }

    /// <summary>Zero if the server keeps running.</summary>
    public TimeSpan IdleTimeout { get; init; }

    /// <summary>Reports all errors at once, each with its remedy.</summary>
    public static (WebOptions? Options, ImmutableArray<string> Errors) Read(IConfiguration configuration)
    {
        var errors = ImmutableArray.CreateBuilder<string>();
        var apis = ReadApis(configuration["api"], errors);
        var fingerprints = ReadFingerprints(configuration["api-fingerprint"], errors);
        var stateDirectory = configuration["state-dir"] is { Length: > 0 } given ? given : DefaultStateDirectory;
        var idleTimeout = ReadIdleTimeout(configuration["idle-timeout"], errors);
        if (errors.Count > 0) return (null, errors.ToImmutable());
        return (new()
        {
            Apis = apis, StateDirectory = stateDirectory, Fingerprints = fingerprints, IdleTimeout = idleTimeout,
        }, []);
    }

    /// <summary>
    /// Unknown command-line options. A misspelled option must not silently select the default.
    /// </summary>
    public static ImmutableArray<string> UnknownArguments(IEnumerable<string> args)
    {
        string[] known = ["--api", "--urls", "--state-dir", "--api-fingerprint", "--idle-timeout"];
        return
        [
            .. args.Where(arg => arg.StartsWith('-')).Select(arg => arg.Split('=', 2)[0])
                .Where(name => !known.Contains(name) && !name.Contains(':')).Select(name => $"{name}: unknown option"),
        ];
    }

    private static ImmutableArray<Uri> ReadApis(string? text, ImmutableArray<string>.Builder errors)
    {
        var words = SplitList(text);
        if (words.Length == 0)
        {
            errors.Add("--api: missing; list each node's API, for example --api https://s1:8443,https://s2:8443");
            return [];
        }

        if (words.Length > MaxApis) errors.Add($"--api: {words.Length} URLs given; the maximum is {MaxApis}");
        var apis = ImmutableArray.CreateBuilder<Uri>();
        foreach (var word in words)
        {
            if (!Uri.TryCreate(word, UriKind.Absolute, out var uri) || uri.Scheme is not ("https" or "http"))
                errors.Add($"--api: '{word}' is not a valid URL; use https://NODE:PORT");
            else if (uri.AbsolutePath != "/" || uri.Query.Length > 0 || uri.UserInfo.Length > 0)
                errors.Add($"--api: '{word}' must contain only a host and port; use https://{uri.Authority}");
            else if (uri.Scheme == "http" && !uri.IsLoopback)
                errors.Add($"--api: '{word}' would send the token in clear text; use https://{uri.Authority}");
            else if (apis.Contains(uri)) errors.Add($"--api: '{word}' is listed twice; remove the duplicate");
            else apis.Add(uri);
        }

        return apis.ToImmutable();
    }

    private static ImmutableArray<string> ReadFingerprints(string? text, ImmutableArray<string>.Builder errors)
    {
        var fingerprints = ImmutableArray.CreateBuilder<string>();
        foreach (var word in SplitList(text))
        {
            var hex = word.Replace(":", "", StringComparison.Ordinal).ToUpperInvariant();
            if (hex.StartsWith("SHA256", StringComparison.Ordinal)) hex = hex[6..].TrimStart('=');
            if (hex.Length == 64 && hex.All(char.IsAsciiHexDigit))
            {
                fingerprints.Add(hex);
            }
            else
            {
                errors.Add($"--api-fingerprint: '{word}' is not a SHA-256 fingerprint; use 64 hexadecimal digits, as "
                    + "'openssl x509 -noout -fingerprint -sha256' prints them");
            }
        }

        return fingerprints.ToImmutable();
    }

    private static TimeSpan ReadIdleTimeout(string? text, ImmutableArray<string>.Builder errors)
    {
        if (string.IsNullOrEmpty(text)) return TimeSpan.Zero;
        if (Unsigned.TryParse(text, out int seconds)) return TimeSpan.FromSeconds(seconds);
        errors.Add($"--idle-timeout: '{text}' is not a number of seconds; use 0 to keep the server running");
        return TimeSpan.Zero;
    }

    private static string[] SplitList(string? text) =>
        (text ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
}
