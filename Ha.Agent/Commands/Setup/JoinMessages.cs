namespace Ha.Agent.Commands.Setup;

/// <summary>The first message: the joining node's name and its proof of the code.</summary>
/// <param name="Proof">Over the name.</param>
internal sealed record JoinApplication(string Node, byte[] Proof)
{
    /// <summary>Unused. An inviting node of 0.5.0 requires it.</summary>
    public bool AcceptsDeferral { get; } = true;
}

/// <summary>The response: a rejection, or the cluster's files.</summary>
/// <param name="Refusal">The reason for a rejection; null if the node may join.</param>
/// <param name="Proof">Over <paramref name="Content"/>.</param>
/// <param name="Content">A <see cref="ClusterAccess"/> as JSON.</param>
internal sealed record JoinResponse(string? Refusal, byte[]? Proof, byte[]? Content)
{
    /// <summary>Whether the refusal ends when the nodes have added the host, so that it should retry.</summary>
    public bool IsDeferred { get; init; }
}

/// <summary>The files and keys that make a server a member.</summary>
internal sealed record ClusterAccess
{
    /// <summary>ha.cf as the inviting server has it.</summary>
    public required string HaCf { get; init; }

    public required string AuthKeys { get; init; }

    public required string HaResources { get; init; }

    /// <summary>For each peer address of a <c>ucast</c> line: the inviting server's own address towards it.</summary>
    public required ImmutableSortedDictionary<string, string> SeenFrom { get; init; }

    /// <summary>Keys of API and dashboard; null when the cluster has no common ones.</summary>
    public DashboardKeys? Dashboard { get; init; }

    /// <summary>The active cluster configuration as a file of its history; null if haresources applies.</summary>
    public byte[]? Configuration { get; init; }

    /// <summary>The files that HAProxy loads.</summary>
    public ImmutableArray<ServiceFile> Files { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The files of other services, which are compared and never copied.</summary>
    public ImmutableArray<ServiceFile> ComparedFiles { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The paths of the managed files, which the agent fetches from its peers.</summary>
    public ImmutableArray<string> ManagedPaths { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The token, certificate and session key that the APIs and dashboards of all nodes share.</summary>
/// <param name="Certificate">Certificate with its key, PKCS#12.</param>
/// <param name="SessionKey">The key that sessions of the dashboard are encrypted with, as ASP.NET keeps it.</param>
/// <param name="Apis">The API of each node.</param>
internal sealed record DashboardKeys(
    string Token, byte[] Certificate, string SessionKey, ImmutableArray<string> Apis, DashboardPorts Ports);

/// <summary>The join messages as length-prefixed JSON.</summary>
/// <remarks>The generated fast path would write a null byte array as an empty one.</remarks>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, GenerationMode = JsonSourceGenerationMode.Metadata,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(JoinApplication))]
[JsonSerializable(typeof(JoinResponse))]
[JsonSerializable(typeof(ClusterAccess))]
internal sealed partial class JoinMessages : JsonSerializerContext
{
    // The service's files and the configuration, encoded twice in Base64.
    private const int MaxBytes = 64 * 1024 * 1024;

    public static void Write(Stream stream, ReadOnlySpan<byte> message)
    {
        Span<byte> length = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(length, message.Length);
        stream.Write(length);
        stream.Write(message);
        stream.Flush();
    }

    public static byte[] Read(Stream stream, int limit = MaxBytes)
    {
        Span<byte> length = stackalloc byte[sizeof(int)];
        stream.ReadExactly(length);
        var bytes = BinaryPrimitives.ReadInt32BigEndian(length);
        if (bytes < 0 || bytes > limit) throw new InvalidDataException($"invalid join message length: {bytes} bytes");
        var message = new byte[bytes];
        stream.ReadExactly(message);
        return message;
    }
}
