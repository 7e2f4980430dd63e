using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Requests;

/// <summary>A GET request without credentials, or for a TCP service a connection.</summary>
/// <param name="Url">As in a <see cref="UrlTest"/>. Its name is not resolved.</param>
/// <param name="Address">The virtual IP.</param>
/// <param name="Node">The node whose HAProxy gets it; null: it goes through the virtual IP, from another node.</param>
/// <param name="Client">The address that a node's HAProxy sees; null for one that no list names.</param>
internal sealed record UrlRequest(string Url, string Address, string? Node = null, string? Client = null)
{
    /// <summary>Shortens <see cref="RequestAttempt.Limit"/>.</summary>
    public TimeSpan? Limit { get; init; }

    /// <summary>How long a TCP connection must stay open; by default until the limit.</summary>
    public TimeSpan? Hold { get; init; }

    /// <summary>Whether the sender may omit the node's authorities, which take longer to load than a request.</summary>
    public bool IgnoresTrust { get; init; }
}

/// <summary>A request with what the services say about its port, so that its sender needs no configuration.</summary>
internal sealed record PlannedRequest(UrlRequest Request, bool UsesTls, bool IsHttp)
{
    /// <summary>The first port of the frontend, which names its socket.</summary>
    public int FirstPort { get; init; }

    /// <summary>The trusted proxy that states the client, if the port takes the PROXY protocol.</summary>
    public string? Proxy { get; init; }

    /// <summary>Whether HAProxy only relays the bytes, so that every response is a server's.</summary>
    public bool IsRelayed { get; init; }
}

/// <summary>Requests for another node to send, or their results in the same order.</summary>
internal sealed record UrlRequestMessage(string Id, PlannedRequest[]? Requests, UrlObservation[]? Results);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(UrlRequestMessage))]
[JsonSerializable(typeof(PlannedRequest[]))]
[JsonSerializable(typeof(UrlObservation[]))]
internal sealed partial class UrlRequestJson : JsonSerializerContext;
