namespace Ha.Core.Contracts;

/// <summary>A load-balanced service: an entry of the cluster configuration's <c>services</c> section.</summary>
public sealed record ServiceDefinition
{
    /// <summary>The name.</summary>
    public required string Id { get; init; }

    /// <summary>The protocol. Default http.</summary>
    public ServiceMode? Mode { get; init; }

    /// <summary>
    /// Virtual IPs with ports, such as <c>192.168.1.100:443</c>, <c>[fd00::100]:443</c> or, for tcp,
    /// <c>192.168.1.100:5000-5010</c>.
    /// </summary>
    public ImmutableArray<string> Listen { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The host names that select it on a shared port; <c>*.</c> may precede one. Empty: all others.</summary>
    public ImmutableArray<string> Hosts { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The path prefixes that select it; the longest match wins. Empty: all.</summary>
    public ImmutableArray<string> Paths { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The names of the managed certificates with which it terminates TLS.</summary>
    public ImmutableArray<string> Certificates { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Whether port 80 of the same addresses redirects to it.</summary>
    public bool? RedirectToHttps { get; init; }

    /// <summary>The backend servers.</summary>
    public ImmutableArray<ServiceServer> Servers { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>How a server is chosen. Default roundRobin.</summary>
    public BalanceMethod? Balance { get; init; }

    /// <summary>The servers' health check. Default tcp.</summary>
    public ServerCheck? Check { get; init; }

    /// <summary>How a client keeps its server. Default none.</summary>
    public SessionPersistence? Persistence { get; init; }

    /// <summary>The timeouts.</summary>
    public ServiceTimeouts? Timeouts { get; init; }

    /// <summary>Headers to set or remove in requests.</summary>
    public ImmutableArray<ServiceHeader> RequestHeaders { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Headers to set or remove in responses.</summary>
    public ImmutableArray<ServiceHeader> ResponseHeaders { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Whether senders must use the PROXY protocol, and be among <see cref="TrustedProxies"/>.</summary>
    public bool? AcceptProxy { get; init; }

    /// <summary>The PROXY protocol version that the servers get.</summary>
    public ProxyProtocol? SendProxy { get; init; }

    /// <summary>Client addresses and networks; if any is listed, all others are denied.</summary>
    public ImmutableArray<string> Allow { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Client addresses and networks that are denied, even if they are allowed.</summary>
    public ImmutableArray<string> Deny { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The limit for each client address.</summary>
    public ServiceRateLimit? RateLimit { get; init; }

    /// <summary>Whether HTTP clients get the maintenance page, and other clients are rejected.</summary>
    public bool? Maintenance { get; init; }

    /// <summary>The HTML that is sent with status 503 during maintenance, or if no server is up.</summary>
    public string? MaintenancePage { get; init; }

    /// <summary>Raw HAProxy lines for its frontends. They need the permission <c>configure</c>.</summary>
    public ImmutableArray<string> FrontendLines { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Raw HAProxy lines for its backend. They need the permission <c>configure</c>.</summary>
    public ImmutableArray<string> BackendLines { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The id of the <c>builtin:haproxy</c> resource; required if there are several.</summary>
    public string? Haproxy { get; init; }

    /// <summary>A URL to which clients are redirected, with their path and query. It replaces the servers.</summary>
    public string? RedirectTo { get; init; }

    /// <summary>The status of that redirect: 301, 302, 303, 307 or 308. Default 308.</summary>
    public int? RedirectStatus { get; init; }

    /// <summary>Whether the matching prefix of <see cref="Paths"/> is removed from each request.</summary>
    public bool? StripPath { get; init; }

    /// <summary>A prefix that is added to each request's path, after <see cref="StripPath"/>.</summary>
    public string? AddPath { get; init; }

    /// <summary>The HTTP version that the servers speak. Default http1.</summary>
    public ServerProtocol? ServerProtocol { get; init; }

    /// <summary>The users who may send requests. Default: everyone.</summary>
    public BasicAuthentication? BasicAuth { get; init; }

    /// <summary>The PEM certificates of the authorities that must have issued each client's certificate.</summary>
    public string? ClientAuthorities { get; init; }

    /// <summary>The proxies that may name the client, in headers or with the PROXY protocol.</summary>
    public TrustedProxies? TrustedProxies { get; init; }

    /// <summary>The names for which browsers must use only HTTPS, for one year. Default: none.</summary>
    public HstsScope? Hsts { get; init; }

    /// <summary>What the request log keeps. Default on.</summary>
    public RequestLogMode? RequestLog { get; init; }

    /// <summary>The id of a shared access list, in place of own allowed clients and credentials.</summary>
    public string? AccessList { get; init; }

    /// <summary>The server that authenticates each request.</summary>
    public ForwardAuthentication? ForwardAuth { get; init; }

    /// <summary>Whether a client needs both an allowed address and credentials. Default all.</summary>
    public SatisfyMode? Satisfy { get; init; }

    /// <summary>Whether CORS preflights need no credentials. Their responses have no content.</summary>
    public bool? AllowPreflight { get; init; }

    /// <summary>The paths that have their own access rule, redirect or servers.</summary>
    public ImmutableArray<PathRule> PathRules { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Whether the redirect omits the request's path and query.</summary>
    public bool? RedirectExact { get; init; }

    /// <summary>Whether a stripped prefix gets its slash, and URLs in headers are corrected. Default true.</summary>
    public bool? RestorePath { get; init; }

    /// <summary>Whether servers get X-Real-IP, X-Forwarded-Host and X-Forwarded-Prefix. Default true.</summary>
    public bool? ForwardHeaders { get; init; }

    /// <summary>The PEM certificates that verify the servers. Default: the system's authorities.</summary>
    public string? ServerAuthorities { get; init; }

    /// <summary>Whether text responses are compressed with gzip.</summary>
    public bool? Compression { get; init; }

    /// <summary>The pages for error statuses.</summary>
    public ImmutableArray<ErrorPage> ErrorPages { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>For forward: the transport protocols. Default tcp.</summary>
    public ForwardedProtocol? Protocol { get; init; }

    /// <summary>For forward: whether the standby has a copy of each connection. Default true.</summary>
    public bool? Mirror { get; init; }

    /// <summary>For forward: whether servers see the client's address, and reply through the virtual IP.</summary>
    public bool? PreserveClientAddress { get; init; }

    /// <summary>Which servers of a database accept writes. Required with several servers and no role check.</summary>
    public WritableServers? Writes { get; init; }

    /// <summary>The password with which a postgresql or redis check finds the primary.</summary>
    public string? CheckPassword { get; init; }

    /// <summary>Whether it also serves port 80 of the same addresses, without TLS.</summary>
    public bool? PlainHttp { get; init; }

    /// <summary>Whether every request gets the status 404. It then needs no servers.</summary>
    public bool? NotFound { get; init; }
}

/// <summary>Which servers of a database accept writes.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<WritableServers>))]
public enum WritableServers
{
    /// <summary>Only the primary, which the health check finds.</summary>
    Primary = 0,

    /// <summary>Every server, as in a Galera cluster.</summary>
    All = 1,

    /// <summary>None has to, because the clients only read.</summary>
    None = 2,
}

/// <summary>The HTTP version between HAProxy and the servers.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ServerProtocol>))]
public enum ServerProtocol
{
    /// <summary>HTTP/1.1.</summary>
    Http1 = 0,

    /// <summary>HTTP/2, with or without TLS. gRPC needs it.</summary>
    Http2 = 1,
}

/// <summary>The protocol of a service.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ServiceMode>))]
public enum ServiceMode
{
    /// <summary>HTTP, routed by host name and path.</summary>
    Http = 0,

    /// <summary>Any TCP protocol.</summary>
    Tcp = 1,

    /// <summary>TLS that the servers terminate, routed by the SNI host name.</summary>
    Passthrough = 2,

    /// <summary>TCP or UDP that the kernel forwards. Its connections survive a failover.</summary>
    Forward = 3,
}

/// <summary>The transport protocols of a forwarded service.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ForwardedProtocol>))]
public enum ForwardedProtocol
{
    /// <summary>TCP.</summary>
    Tcp = 0,

    /// <summary>UDP.</summary>
    Udp = 1,

    /// <summary>TCP and UDP on the same ports.</summary>
    Both = 2,
}

/// <summary>A backend server of a service.</summary>
public sealed record ServiceServer
{
    /// <summary>An IP address or DNS name, with a port.</summary>
    public required string Address { get; init; }

    /// <summary>Its name in statistics and commands. Default: derived from the address.</summary>
    public string? Name { get; init; }

    /// <summary>Its share of the traffic, 0 to 256. Default 1.</summary>
    public int? Weight { get; init; }

    /// <summary>Whether it gets traffic only while all other servers are down.</summary>
    public bool? Backup { get; init; }

    /// <summary>Whether connections to it use TLS. Default off.</summary>
    public ServerTls? Tls { get; init; }

    /// <summary>The name for SNI and verification. Default: its DNS name if verified, else the client's.</summary>
    public string? TlsName { get; init; }
}

/// <summary>Whether connections to a backend server use TLS.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ServerTls>))]
public enum ServerTls
{
    /// <summary>No TLS.</summary>
    Off = 0,

    /// <summary>TLS, with a certificate that the system's authorities have signed.</summary>
    Verified = 1,

    /// <summary>TLS, with any certificate.</summary>
    Unverified = 2,
}

/// <summary>How a service chooses a server.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<BalanceMethod>))]
public enum BalanceMethod
{
    /// <summary>Each in turn, by weight.</summary>
    RoundRobin = 0,

    /// <summary>The one with the fewest connections.</summary>
    LeastConnections = 1,

    /// <summary>By a hash of the client address.</summary>
    Source = 2,

    /// <summary>By a hash of the request's path.</summary>
    Uri = 3,

    /// <summary>The less loaded of two random servers.</summary>
    Random = 4,

    /// <summary>The first one that is up. Except for HTTP, it stays the only one in use until it fails.</summary>
    First = 5,
}

/// <summary>The health check of a service's servers.</summary>
public sealed record ServerCheck
{
    /// <summary>The protocol.</summary>
    public required ServerCheckType Type { get; init; }

    /// <summary>For http: the path. Default <c>/</c>.</summary>
    public string? Path { get; init; }

    /// <summary>For http: the Host header. For dns: the name to query.</summary>
    public string? Host { get; init; }

    /// <summary>For http: the healthy statuses, such as <c>200,300-399</c>. Default 200-399,401,403.</summary>
    public string? Status { get; init; }

    /// <summary>For mysql, postgresql and redis: the user name.</summary>
    public string? User { get; init; }

    /// <summary>Whether the check uses TLS although the traffic is passed through.</summary>
    public bool? Tls { get; init; }

    /// <summary>The port. Default: the server's.</summary>
    public int? Port { get; init; }

    /// <summary>The time between checks. Default <c>2s</c>.</summary>
    public string? Interval { get; init; }

    /// <summary>Consecutive successes until a server is up. Default 2.</summary>
    public int? Rise { get; init; }

    /// <summary>Consecutive failures until a server is down. Default 3.</summary>
    public int? Fall { get; init; }
}

/// <summary>The protocol of a server's health check.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ServerCheckType>))]
public enum ServerCheckType
{
    /// <summary>A TCP connection.</summary>
    Tcp = 0,

    /// <summary>An HTTP request.</summary>
    Http = 1,

    /// <summary>The MySQL handshake.</summary>
    Mysql = 2,

    /// <summary>The PostgreSQL startup message.</summary>
    Postgresql = 3,

    /// <summary>The Redis command PING.</summary>
    Redis = 4,

    /// <summary>No check: the servers always count as up.</summary>
    None = 5,

    /// <summary>For forward: the host responds to a ping, and does not reject an empty datagram.</summary>
    Udp = 6,

    /// <summary>For forward: a query over UDP returns an A record.</summary>
    Dns = 7,
}

/// <summary>How a client keeps its server, also across a failover.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<SessionPersistence>))]
public enum SessionPersistence
{
    /// <summary>It does not.</summary>
    None = 0,

    /// <summary>By a cookie that HAProxy inserts.</summary>
    Cookie = 1,

    /// <summary>By the client address, in a table that the nodes share.</summary>
    Source = 2,
}

/// <summary>The timeouts of a service, as durations such as <c>30s</c>.</summary>
public sealed record ServiceTimeouts
{
    /// <summary>For connecting to a server. Default <c>5s</c>.</summary>
    public string? Connect { get; init; }

    /// <summary>For an idle client. Default <c>1min</c> for HTTP, otherwise <c>1h</c>.</summary>
    public string? Client { get; init; }

    /// <summary>For an idle server. The default is that of the client.</summary>
    public string? Server { get; init; }

    /// <summary>For an idle WebSocket. Default <c>1h</c>.</summary>
    public string? Tunnel { get; init; }
}

/// <summary>An HTTP header that a service sets or removes.</summary>
public sealed record ServiceHeader
{
    /// <summary>The header's name.</summary>
    public required string Name { get; init; }

    /// <summary>The literal value; null removes the header.</summary>
    public string? Value { get; init; }
}

/// <summary>The page that browsers get with an error status.</summary>
public sealed record ErrorPage
{
    /// <summary>The statuses that can have a page. The maintenance page is that of 503.</summary>
    public static readonly ImmutableArray<int> Statuses = [400, 401, 403, 404, 429, 500, 502, 504];

    /// <summary>400, 401, 403, 404, 429, 500, 502 or 504.</summary>
    public required int Status { get; init; }

    /// <summary>The page.</summary>
    public required string Html { get; init; }
}

/// <summary>A version of the PROXY protocol.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ProxyProtocol>))]
public enum ProxyProtocol
{
    /// <summary>The text format.</summary>
    V1 = 0,

    /// <summary>The binary format.</summary>
    V2 = 1,
}

/// <summary>A limit for each client address.</summary>
public sealed record ServiceRateLimit
{
    /// <summary>The most HTTP requests, or otherwise connections, in a period.</summary>
    public required int Limit { get; init; }

    /// <summary>The period. Default <c>10s</c>.</summary>
    public string? Period { get; init; }
}
