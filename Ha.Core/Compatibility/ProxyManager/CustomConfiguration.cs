namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>Directives that a user has written. Any that is not known to be harmless may protect a site.</summary>
internal sealed class CustomConfiguration
{
    private static readonly string[] Tuning =
    [
        "access_log", "add_header", "charset", "chunked_transfer_encoding", "error_log", "error_page", "expires", "geo",
        "large_client_header_buffers", "log_format", "map", "more_set_headers", "proxy_busy_buffers_size",
        "proxy_cache_bypass", "proxy_cache_path", "proxy_connect_timeout", "proxy_hide_header", "proxy_http_version",
        "proxy_max_temp_file_size", "proxy_redirect", "proxy_request_buffering", "proxy_send_timeout", "proxy_timeout",
        "resolver", "send_timeout", "server", "server_tokens", "underscores_in_headers", "upstream",
    ];

    private static readonly string[] TuningPrefixes =
    [
        "client_", "fastcgi_buffer", "gzip", "keepalive_", "limit_conn", "limit_rate", "limit_req", "proxy_buffer",
        "proxy_headers_hash_", "server_names_hash_",
    ];

    // Another header may replace one with which a client could claim an identity.
    private static readonly string[] UsualHeaders =
    [
        "Accept-Encoding", "Connection", "Host", "If-Range", "Range", "Upgrade", "X-Forwarded-For", "X-Forwarded-Host",
        "X-Forwarded-Port", "X-Forwarded-Proto", "X-Forwarded-Scheme", "X-Real-IP",
    ];

    /// <param name="origin">Names the text in the report.</param>
    public CustomConfiguration(string origin, string text)
    {
        Origin = origin;
        var directives = NginxDirective.Parse(text);
        if (directives is null) Unknown.Add("text that cannot be parsed");
        directives?.ForEach(Read);
    }

    public string Origin { get; }

    public List<AddressRule> Rules { get; } = [];

    /// <summary>The redirects of paths below /.well-known, as Nextcloud needs them.</summary>
    public List<PathRule> Redirects { get; } = [];

    public string? ReadTimeout { get; private set; }

    /// <summary>Whether address rules judge the client that a proxy names.</summary>
    public bool TrustsProxies { get; private set; }

    /// <summary>The harmless directives that are not imported.</summary>
    public List<string> Dropped { get; } = [];

    public List<string> Unknown { get; } = [];

    private static PathRule? RedirectOf(NginxDirective location) =>
        location is { Arguments: [.. [] or ["=" or "^~"], var path], Block: [{ Name: "return" } answer] }
        && answer.Arguments is ["301" or "302" or "307" or "308", var url]
        && path.StartsWith("/.well-known/", StringComparison.Ordinal)
        && url.Replace("$scheme://$host", "", StringComparison.Ordinal) is var target
        && target is ['/', not '/', ..] && !target.Contains('$', StringComparison.Ordinal)
            ? new()
            {
                Path = path, RedirectTo = target, RedirectStatus = Unsigned.Parse<int>(answer.Arguments[0]),
                RedirectExact = true,
            }
            : null;

    private static string? DurationOf(string time) =>
        (time switch { [.., 'm'] => time + "in", [.., >= '0' and <= '9'] => time + "s", _ => time }) is var text
        && DurationText.TryParse(text) is { TotalSeconds: >= 1, TotalDays: <= 7 } ? text : null;

    private void Read(NginxDirective directive)
    {
        var name = directive.Name;
        switch (name, directive.Arguments)
        {
            case (_, [var address]) when Rules.Count < AddressRule.MaxCount
                && AddressRule.TryParse(name, address) is { } rule:
                Rules.Add(rule);
                break;
            case ("location", _) when RedirectOf(directive) is { } redirect:
                Redirects.Add(redirect);
                break;
            case ("proxy_read_timeout", [var time]):
                ReadTimeout = DurationOf(time);
                if (ReadTimeout is null) Dropped.Add(name);
                break;
            case ("real_ip_header" or "real_ip_recursive" or "set_real_ip_from", _):
                TrustsProxies = true;
                Dropped.Add(name);
                break;
            case ("proxy_set_header", [var header, _])
                when UsualHeaders.Contains(header, StringComparer.OrdinalIgnoreCase):
                Dropped.Add(name);
                break;
            default:
                (Tuning.Contains(name)
                    || Array.Exists(TuningPrefixes, prefix => name.StartsWith(prefix, StringComparison.Ordinal))
                    ? Dropped : Unknown).Add(name);
                break;
        }
    }
}
