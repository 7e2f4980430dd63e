namespace Ha.Core.Contracts;

/// <summary>What the requests for a URL have got.</summary>
/// <param name="IsServed">Whether none has failed, and the virtual IP, if it was asked, or else a node served.</param>
/// <param name="Observations">Empty if no service listens on the URL's port.</param>
public sealed record SentUrlTest(bool IsServed, ImmutableArray<UrlObservation> Observations);

/// <summary>What one request without credentials has got.</summary>
public sealed record UrlObservation
{
    /// <summary>The result.</summary>
    public required Sight Sight { get; init; }

    /// <summary>The virtual IP.</summary>
    public string Address { get; init => field = value ?? ""; } = "";

    /// <summary>The node whose HAProxy was asked directly; null if the request went through the virtual IP.</summary>
    public string? Node { get; init; }

    /// <summary>The node that sent the request; null if none could.</summary>
    public string? From { get; init; }

    /// <summary>The HTTP status.</summary>
    public int? Status { get; init; }

    /// <summary>The target of a redirect. A query string is masked as <c>?***</c>.</summary>
    public string? Location { get; init; }

    /// <summary>How the certificate fits the host name; null without a TLS handshake.</summary>
    public CertificateValidity? Certificate { get; init; }

    /// <summary>Who vouches for the certificate, whatever its names; null without a TLS handshake.</summary>
    public CertificateChain? Chain { get; init; }

    /// <summary>Who made the HTTP response; null if that is unknown.</summary>
    public Responder? Responder { get; init; }

    /// <summary>Why the result is failed or blind.</summary>
    public string? Cause { get; init; }

    /// <summary>The time until the response or the failure. For a TCP service, until the connection.</summary>
    public long DurationMs { get; init; }

    /// <summary>The way of the request, for people.</summary>
    public string DescribeWay() => Node is not null ? $"{Address} on {Node}"
        : From is null ? Address : $"{Address} from {From}";

    /// <summary>The details that apply, as one line for people.</summary>
    public string Describe() => string.Join(", ", ((string?[])
    [
        Cause ?? (Status is null ? "connected" : $"{Status}" + Responder switch
        {
            Contracts.Responder.Server => " from a server",
            Contracts.Responder.Haproxy => " from HAProxy",
            null => "",
        }),
        Location is null ? null : $"redirect to {Location}",
        Certificate switch
        {
            CertificateValidity.Valid => "valid certificate",
            CertificateValidity.Untrusted => "certificate of an authority that the node does not trust",
            _ => null,
        },
        Sight == Sight.Blind ? null : $"{DurationMs} ms",
    ]).OfType<string>());
}

/// <summary>The authorities to which the certificates of a handshake lead.</summary>
/// <param name="IsTrusted">Whether the requesting node trusts one of them.</param>
/// <param name="Issuers">The root is last. Empty if the certificate is self-signed, or the chain is faulty.</param>
public sealed record CertificateChain(bool IsTrusted, ImmutableArray<CertificateIssuer> Issuers);

/// <summary>An authority, as a certificate that it has signed names it.</summary>
/// <param name="Name">Its common name.</param>
/// <param name="KeyId">The beginning of its key's identifier; null if the certificate has none.</param>
public sealed record CertificateIssuer(string Name, string? KeyId = null);

/// <summary>Who made a response.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<Responder>))]
public enum Responder
{
    /// <summary>A backend server.</summary>
    Server = 0,

    /// <summary>HAProxy itself: a redirect, a rejection or an error.</summary>
    Haproxy = 1,
}

/// <summary>How a client judges a certificate.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<CertificateValidity>))]
public enum CertificateValidity
{
    /// <summary>It covers the name, and the requesting node trusts its authority.</summary>
    Valid = 0,

    /// <summary>It covers the name, but only clients that know its authority or chain accept it.</summary>
    Untrusted = 1,

    /// <summary>It does not cover the name.</summary>
    WrongName = 2,

    /// <summary>It has expired, or is not valid yet.</summary>
    Expired = 3,
}
