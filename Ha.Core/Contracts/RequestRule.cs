namespace Ha.Core.Contracts;

/// <summary>Why a request reaches no server. Values may be added.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<RequestRule>))]
public enum RequestRule
{
    /// <summary>No service uses the port.</summary>
    NoListener = 0,

    /// <summary>The TLS or PROXY handshake fails.</summary>
    Handshake = 1,

    /// <summary>The request is malformed, incomplete or too large.</summary>
    InvalidRequest = 2,

    /// <summary>No service matches the host name and path.</summary>
    NoService = 3,

    /// <summary>The TLS connection was opened for another host name.</summary>
    Misdirected = 4,

    /// <summary>The redirect from HTTP to HTTPS.</summary>
    HttpsRedirect = 5,

    /// <summary>A server could resolve the path to a protected one.</summary>
    AmbiguousPath = 6,

    /// <summary>The client's address is denied.</summary>
    DenyList = 7,

    /// <summary>The client's address is not among the allowed ones.</summary>
    AllowList = 8,

    /// <summary>The client needs a certificate of the service's authorities.</summary>
    ClientCertificate = 9,

    /// <summary>The client has exceeded the rate limit.</summary>
    RateLimit = 10,

    /// <summary>The client needs a password.</summary>
    Password = 11,

    /// <summary>The authentication server must admit the request.</summary>
    ForwardAuth = 12,

    /// <summary>The service is in maintenance.</summary>
    Maintenance = 13,

    /// <summary>A redirect of the service or of a path.</summary>
    Redirect = 14,

    /// <summary>No server accepts new clients.</summary>
    NoServer = 15,

    /// <summary>The client, whom a proxy has named, is blocked in all services.</summary>
    Blocked = 16,

    /// <summary>The service responds to every request with the status 404.</summary>
    NotFound = 17,
}
