namespace Ha.Core.Contracts;

/// <summary>A request whose route is predicted, or that is sent.</summary>
/// <param name="Url">An <c>http</c>, <c>https</c> or <c>tcp</c> URL. Default scheme: <c>https</c>.</param>
/// <param name="Client">The client's IP address; null for one that no list names.</param>
public sealed record UrlTest(string Url, string? Client = null)
{
    /// <summary>The only node whose HAProxy gets a sent request; null for the virtual IP and every node.</summary>
    public string? Node { get; init; }
}

/// <summary>What a GET request gets on one virtual IP, if its client has valid credentials.</summary>
public sealed record UrlRoute
{
    /// <summary>The result in one sentence.</summary>
    public string Summary { get; init => field = value ?? ""; } = "";

    /// <summary>The virtual IP and port; null if no service uses the port.</summary>
    public string? Listen { get; init; }

    /// <summary>The certificate that HAProxy presents. Of several, it takes one that the client supports.</summary>
    public ImmutableArray<string> Certificates { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The id of the matching service.</summary>
    public string? Service { get; init; }

    /// <summary>The path of the service's rule that applies.</summary>
    public string? PathRule { get; init; }

    /// <summary>The credentials that this client must present, in the order in which they are checked.</summary>
    public ImmutableArray<RequestRule> Needs { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Why the request reaches no server; null if it reaches one.</summary>
    public RequestRule? Rule { get; init; }

    /// <summary>The status of HAProxy's own response.</summary>
    public int? Status { get; init; }

    /// <summary>The target of a redirect.</summary>
    public string? Location { get; init; }

    /// <summary>The addresses of the servers among which HAProxy chooses.</summary>
    public ImmutableArray<string> Servers { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The path and query as an HTTP server gets them.</summary>
    public string? ServerPath { get; init; }

    /// <summary>What else can make the request fail, such as the service's health.</summary>
    public ImmutableArray<string> Warnings { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The details that apply, as labelled lines for people.</summary>
    public IEnumerable<(string Label, string Text)> Describe() => new (string Label, string Text)[]
    {
        ("Listens on", $"{Listen}"), ("Certificate", string.Join(" or ", Certificates)), ("Service", $"{Service}"),
        ("Path rule", $"{PathRule}"), ("Client needs", string.Join(" and ", Needs.Select(NameOf))),
        ("Status", $"{Status}"), ("Location", $"{Location}"), ("Servers", string.Join(", ", Servers)),
        ("Path at the server", $"{ServerPath}"),
    }.Where(static line => line.Text.Length > 0);

    private static string NameOf(RequestRule need) => need switch
    {
        RequestRule.ClientCertificate => "a client certificate",
        RequestRule.Password => "a password",
        _ => "single sign-on",
    };
}
