using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>Turns an error response of etcd's gateway into a message with the cause and the remedy.</summary>
internal static class EtcdRefusal
{
    private const int MaxQuoteLength = 120;
    private const int NotFound = 404;

    // etcd has no error codes of its own in the gateway's responses, only these texts.
    private static readonly string[] AuthenticationErrors =
        ["CommonName of client", "user name is empty", "etcdserver: permission denied", "invalid auth token"];

    /// <param name="body">JSON from etcd itself, or plain text from its HTTP server or a proxy.</param>
    public static string Describe(int status, byte[] body)
    {
        var error = ErrorIn(body);
        var text = OneLine(error ?? Encoding.UTF8.GetString(body));
        if (text.Contains("database space exceeded", StringComparison.Ordinal))
            return "the etcd database is full (NOSPACE): compact and defragment it, then run `etcdctl alarm disarm`";
        if (AuthenticationErrors.Any(known => text.Contains(known, StringComparison.Ordinal)))
        {
            return $"etcd's own authentication is enabled and is not supported (\"{text}\"): use an etcd without "
                + "`auth enable` that admits clients by certificate";
        }

        if (error is not null && status != NotFound) return text;
        var response = text.Length == 0 ? $"HTTP status {status}" : $"HTTP status {status} (\"{text}\")";
        return status == NotFound
            ? $"{response}: etcd's JSON gateway is not served there; set `enable-grpc-gateway: true` in etcd's "
                + "configuration file, and check that this is its client address"
            : $"{response}: check that this is etcd's client address";
    }

    private static string? ErrorIn(byte[] body)
    {
        var error = EtcdJson.Default.EtcdError.ParseOrDefault(body);
        return error?.Message ?? error?.Error;
    }

    private static string OneLine(string text)
    {
        var line = string.Concat(text.Trim().Take(MaxQuoteLength).Select(static c => c is >= ' ' and <= '~' ? c : ' '));
        return text.Trim().Length > MaxQuoteLength ? line + "…" : line;
    }
}
