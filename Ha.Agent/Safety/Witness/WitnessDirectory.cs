using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Witness;

/// <summary>A cluster that a witness serves. It has the code until its first request, and then the key.</summary>
/// <param name="Name">Only a label: several clusters can have the same.</param>
internal sealed record WitnessCredential(string Name, DateTimeOffset AddedAt)
{
    public string? Code { get; init; }

    public byte[]? Key { get; init; }
}

/// <summary>The credentials of a witness, one file for each cluster. The grants are never stored.</summary>
internal sealed class WitnessDirectory(string path)
{
    public const string DefaultPath = "/var/lib/ha-witness";
    public const int MaxClusters = 256;

    private const string Extension = ".json";

    /// <summary>The clusters that have a file; none if the directory does not exist.</summary>
    public List<Guid> Clusters() => !Directory.Exists(path) ? [] :
    [
        .. Directory.EnumerateFiles(path, $"*{Extension}")
            .Select(static file => Guid.TryParseExact(Path.GetFileNameWithoutExtension(file), "N", out var id)
                ? id : Guid.Empty)
            .Where(static id => id != Guid.Empty).Take(MaxClusters),
    ];

    /// <summary>Null if the file is missing, unreadable or damaged.</summary>
    public WitnessCredential? Read(Guid cluster) => FileErrors.OrDefault(() => File.ReadAllBytes(FileOf(cluster)))
        is { } text ? WitnessJson.Default.WitnessCredential.ParseOrDefault(text) : null;

    /// <summary>The file gets the owner of the directory, so the service can read what root writes.</summary>
    public void Write(Guid cluster, WitnessCredential credential) =>
        DurableFile.Replace(FileOf(cluster), PrivateFile.Mode, file =>
        {
            if (FileStatus.Of(path) is { } folder && folder.Owner != Accounts.OwnUserId)
                Accounts.SetAccess(file.DescriptorPath(), folder.Owner, folder.Group, PrivateFile.Mode);
            JsonSerializer.Serialize(file, credential, WitnessJson.Default.WitnessCredential);
        });

    public void Remove(Guid cluster) => File.Delete(FileOf(cluster));

    public string FileOf(Guid cluster) => Path.Join(path, $"{cluster:N}{Extension}");
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(WitnessCredential))]
internal sealed partial class WitnessJson : JsonSerializerContext;
