namespace Ha.Agent.Administration.Backups;

/// <summary>The first entry of every archive (docs/internals/archives.md).</summary>
internal sealed record Manifest
{
    /// <summary>The format of a backup, and the newest that this version reads.</summary>
    public const int CurrentFormat = 3;

    /// <summary>The format of all other archives, which every version reads.</summary>
    public const int FirstFormat = 1;

    /// <summary>The kind of an archive that <c>restore</c> accepts.</summary>
    public const string Backup = "backup";

    /// <summary>The kind of an archive with the files that differ between nodes.</summary>
    public const string NodeFiles = "node-files";

    /// <summary>The kind of an archive with masked diagnostics.</summary>
    public const string SupportBundle = "support-bundle";

    /// <summary>Increases when an older version could no longer restore the archive correctly.</summary>
    public required int Format { get; init; }

    public required string Kind { get; init; }

    public required string Version { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public required string Node { get; init; }

    /// <summary>The host name of that node, which <c>nodeinfo</c> may override.</summary>
    public required string HostName { get; init; }

    /// <summary>For each peer address in ha.cf, the address from which that node reaches it.</summary>
    public required IReadOnlyDictionary<string, string> SourceAddresses { get; init; }

    /// <summary>The nodes whose files are missing, each with the reason.</summary>
    public required IReadOnlyDictionary<string, string> MissingNodes { get; init; }

    public static Manifest Create(string kind, string node) => new()
    {
        Format = kind == Backup ? CurrentFormat : FirstFormat,
        Kind = kind, Version = typeof(Manifest).Assembly.GetName().Version!.ToString(3),
        CreatedAt = DateTimeOffset.UtcNow, Node = node, HostName = ThisHostName,
        SourceAddresses = new Dictionary<string, string>(), MissingNodes = new Dictionary<string, string>(),
    };

    public static string ThisHostName => System.Net.Dns.GetHostName().ToLowerInvariant();
}

/// <summary>The one field that every future manifest has too.</summary>
internal sealed record ManifestFormat(int Format);

// The generated fast path would write a null byte array as an empty one.
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true,
    RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(Manifest))]
[JsonSerializable(typeof(ManifestFormat))]
[JsonSerializable(typeof(ChunkRequest))]
[JsonSerializable(typeof(ChunkReply))]
internal sealed partial class BackupJson : JsonSerializerContext;
