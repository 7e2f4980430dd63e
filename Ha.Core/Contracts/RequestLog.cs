namespace Ha.Core.Contracts;

/// <summary>What the request log keeps of a service.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<RequestLogMode>))]
public enum RequestLogMode
{
    /// <summary>Each request, with its query string masked.</summary>
    On = 0,

    /// <summary>Each request, with its query string.</summary>
    Full = 1,

    /// <summary>Nothing.</summary>
    Off = 2,
}

/// <summary>An HTTP request, or a connection of a TCP service.</summary>
public sealed record LoggedRequest
{
    /// <summary>When it ended. No other request of its node has the same time.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The node that served it.</summary>
    public required string Node { get; init; }

    /// <summary>The client's address.</summary>
    public required string Client { get; init; }

    /// <summary>The HTTP method.</summary>
    public string? Method { get; init; }

    /// <summary>The Host header, or the name that a TLS client sent by SNI.</summary>
    public string? Host { get; init; }

    /// <summary>The path as the client sent it. A masked query string is <c>?***</c>.</summary>
    public string? Path { get; init; }

    /// <summary>The HTTP status; null if the client got none.</summary>
    public int? Status { get; init; }

    /// <summary>The server's name; null if HAProxy itself responded.</summary>
    public string? Server { get; init; }

    /// <summary>The bytes sent to the client.</summary>
    public long Bytes { get; init; }

    /// <summary>The time for connecting to the server; null if that did not succeed.</summary>
    public long? ConnectMs { get; init; }

    /// <summary>The time until the server's response began; null if there was none.</summary>
    public long? ResponseMs { get; init; }

    /// <summary>The whole duration.</summary>
    public long TotalMs { get; init; }

    /// <summary>HAProxy's termination code, such as <c>SH</c>; null after a normal end.</summary>
    public string? Termination { get; init; }

    /// <summary>The rule, or else that code, in words.</summary>
    public string? Outcome { get; init; }

    /// <summary>The id of its service; null if it reached none, and in a line that 0.3.0 has stored.</summary>
    public string? Service { get; init; }

    /// <summary>The rule that kept it from the servers.</summary>
    public RequestRule? Rule { get; init; }

    /// <summary>True if it was marked as a test, as those of <c>ha-agent service test --send</c> are.</summary>
    public bool? IsTest { get; init; }
}

/// <summary>A search in the request log. All conditions must hold.</summary>
public sealed record RequestLogQuery
{
    /// <summary>The default of <see cref="Limit"/>.</summary>
    public const int DefaultLimit = 50;

    /// <summary>The maximum of <see cref="Limit"/>.</summary>
    public const int MaxLimit = 500;

    /// <summary>The <see cref="Service"/> that selects all requests.</summary>
    public const string AnyService = "*";

    /// <summary>The <see cref="Service"/> of the requests that reached none. No id contains a dot.</summary>
    public const string NoService = ".";

    /// <summary>The service's id.</summary>
    public required string Service { get; init; }

    /// <summary>A part of the client, method, host, path or server, in any case.</summary>
    public string? Text { get; init; }

    /// <summary>The statuses.</summary>
    public StatusRange? Status { get; init; }

    /// <summary>The server's name.</summary>
    public string? Server { get; init; }

    /// <summary>Whether only requests with a status from 500, or with an abnormal end, are wanted.</summary>
    public bool OnlyFailed { get; init; }

    /// <summary>The clients whose test requests are omitted. Any client can mark a request as a test.</summary>
    public ImmutableArray<string>? OmittedTesters { get; init; }

    /// <summary>Selects the requests that took more milliseconds in total.</summary>
    public long? SlowerThanMs { get; init; }

    /// <summary>Counts the matches of each client, by default for one hour, and returns no requests.</summary>
    public bool CountsClients { get; init; }

    /// <summary>The earliest time.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>The time before which the requests ended.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>The number of the newest matches to return.</summary>
    public required int Limit { get; init; }

    /// <summary>Whether stored query strings are masked, also for <see cref="Text"/>.</summary>
    public bool MasksQueries { get; init; }

    /// <summary>Counts the matches of each site, and returns no requests.</summary>
    public ImmutableArray<LoggedSite>? Counted { get; init; }
}

/// <summary>The requests of a service with one host name and path.</summary>
/// <param name="Service">The service's id.</param>
/// <param name="Host">A name or a wildcard in lower case; empty for any.</param>
/// <param name="Path">A prefix with a final slash.</param>
public sealed record LoggedSite(string Service, string Host, string Path);

/// <summary>HTTP statuses from <paramref name="First"/> to <paramref name="Last"/>.</summary>
/// <param name="First">The lowest status.</param>
/// <param name="Last">The highest status.</param>
public sealed record StatusRange(int First, int Last)
{
    /// <summary>Reads a status such as <c>404</c>, or a class such as <c>5xx</c>; null for any other text.</summary>
    public static StatusRange? TryParse(string text) => text switch
    {
        [>= '1' and <= '5' and var digit, 'x', 'x'] => new((digit - '0') * 100, ((digit - '0') * 100) + 99),
        [>= '1' and <= '5', >= '0' and <= '9', >= '0' and <= '9'] => new(int.Parse(text), int.Parse(text)),
        _ => null,
    };
}

/// <summary>The newest requests that match a search.</summary>
public sealed record RequestLogPage
{
    /// <summary>The requests, newest first.</summary>
    public ImmutableArray<LoggedRequest> Items { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Whether older requests may match.</summary>
    public bool HasMore { get; init; }

    /// <summary>The URL of the next page; null on the last.</summary>
    public string? NextLink { get; init; }

    /// <summary>
    /// The requests of all services that the log has left out in the period of this page, because too many arrived.
    /// </summary>
    public long Skipped { get; init; }

    /// <summary>The number of requests of each counted site; null unless the search counts.</summary>
    public ImmutableArray<long>? Counts { get; init; }

    /// <summary>The clients with the most matches, the busiest first; null unless the search counts them.</summary>
    public ImmutableArray<ClientCount>? Clients { get; init; }

    /// <summary>Why further requests may be missing, such as a node that does not respond.</summary>
    public ImmutableArray<string> Warnings { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>A search that a node's API is asked for, or its response.</summary>
/// <param name="Id">Pairs the response with its request.</param>
public sealed record RequestLogMessage(string Id)
{
    /// <summary>The search; null in a response.</summary>
    public RequestLogQuery? Query { get; init; }

    /// <summary>Whether the receiver also asks the other nodes.</summary>
    public bool OfAllNodes { get; init; }

    /// <summary>The result; null in a request.</summary>
    public RequestLogPage? Page { get; init; }
}
