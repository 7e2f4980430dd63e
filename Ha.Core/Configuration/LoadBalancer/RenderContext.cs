namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The inputs of the generated files other than the services.</summary>
/// <param name="Directory">The absolute directory of the generated files.</param>
/// <param name="CertificatePath">The file of a managed certificate, by its name.</param>
/// <param name="ServerStateFile">The file that carries the servers' health and addresses across a reload.</param>
public sealed record RenderContext(string Directory, Func<string, string> CertificatePath, string ServerStateFile)
{
    /// <summary>Whether the user's <c>global</c> section has a log target.</summary>
    public bool HasLog { get; init; }

    /// <summary>Whether none of the user's log targets asks for each request.</summary>
    public bool MaySampleLog { get; init; }

    /// <summary>The file with the cluster's keys for TLS session tickets; null if tickets are off.</summary>
    public string? TicketKeys { get; init; }

    /// <summary>Whether the user's <c>global</c> section sets <c>mworker-max-reloads</c>.</summary>
    public bool LimitsOldWorkers { get; init; }

    /// <summary>Whether the user's <c>global</c> section sets <c>max-spread-checks</c>.</summary>
    public bool LimitsCheckSpread { get; init; }

    /// <summary>Whether the user's <c>global</c> section loads Lua, or sets how it gets boolean samples.</summary>
    public bool ConfiguresLua { get; init; }

    /// <summary>The <c>maxconn</c> of the user's <c>global</c> section; null if HAProxy derives it.</summary>
    public int? MaxConnections { get; init; }

    /// <summary>The <c>tune.bufsize</c> of the user's <c>global</c> section; null if it has none.</summary>
    public int? BufferSize { get; init; }

    /// <summary>Whether HAProxy can create the sockets of <see cref="TestRequestLines"/>.</summary>
    public bool HasTestSockets { get; init; }

    /// <summary>The HAProxies that share their stick tables.</summary>
    public ImmutableArray<TablePeer> Peers { get; init; } = [];

    public AcmeResponse? Acme { get; init; }

    /// <summary>The virtual IPs whose clients arrive at the node's own IPv4 address.</summary>
    public ImmutableArray<string> TranslatedAddresses { get; init; } = [];

    /// <summary>The managed certificates, by name.</summary>
    public ImmutableDictionary<string, ServedCertificate> Certificates { get; init; } = [];

    /// <summary>The distribution's bundle of authorities; null leaves the search to HAProxy.</summary>
    public string? SystemAuthorities { get; init; }

    /// <summary>The certificate and key with which the peers authenticate each other.</summary>
    public string PeerSecretPath => $"{Directory}/peers.pem";
}

/// <summary>A managed certificate as clients see it.</summary>
/// <param name="Names">The DNS names, wildcards and addresses that it covers.</param>
/// <param name="IsPlaceholder">Whether it awaits its first ACME order.</param>
/// <param name="LacksIssuer">Whether an authority has signed it, and its file has no chain.</param>
public sealed record ServedCertificate(
    ImmutableArray<string> Names, DateTimeOffset NotAfter, bool IsPlaceholder, bool LacksIssuer);

/// <summary>The HAProxy of one node in the peers section.</summary>
/// <param name="Name">The name by which that HAProxy recognizes itself.</param>
/// <param name="Address">Its IP address and port.</param>
public sealed record TablePeer(string Node, string Name, string Address);

/// <summary>The stateless response to ACME's HTTP-01 challenge.</summary>
/// <param name="Thumbprint">The thumbprint of the account key.</param>
/// <param name="Addresses">Where to respond, even if no service listens there.</param>
/// <param name="NamesFile">A list of the host names to respond for; null: all.</param>
public sealed record AcmeResponse(string Thumbprint, ImmutableArray<HostPort> Addresses, string? NamesFile);
