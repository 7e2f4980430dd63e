using System.Collections.Concurrent;
using System.Text.Json.Serialization;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Appliance;

/// <summary>What ha-api must store once the agent has applied its sections of a document.</summary>
/// <param name="Document">The sections of ha-api, without passwords.</param>
/// <param name="PasswordHashes">The new passwords, by the names of their users.</param>
/// <param name="Basis">For each object that changes, the fingerprint of its state before.</param>
internal sealed record PendingApply(string Id, ApplianceDocument Document, ApplyOptions Options, string Actor,
    ImmutableArray<Right> Rights, Dictionary<string, string> PasswordHashes, Dictionary<string, string> Basis)
{
    /// <summary>Whether the agent has applied its sections.</summary>
    public bool IsCommitted { get; init; }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
    GenerationMode = JsonSourceGenerationMode.Metadata, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(PendingApply))]
internal sealed partial class PendingJson : JsonSerializerContext;

/// <summary>Keeps a private file for each document that is being applied, so that a crash leaves a record.</summary>
internal sealed class PendingApplies(ApiOptions options)
{
    private readonly string directory = options.OwnFile("applies");
    private readonly ConcurrentDictionary<string, bool> running = new(StringComparer.Ordinal);

    /// <summary>The error of the disk; null if the record is stored.</summary>
    public string? Store(PendingApply apply)
    {
        running[apply.Id] = true;
        return Try(() =>
        {
            OwnerOnly.CreateDirectory(directory);
            OwnerOnly.WriteFile(
                PathOf(apply.Id), JsonSerializer.SerializeToUtf8Bytes(apply, PendingJson.Default.PendingApply));
        });
    }

    public void Delete(string id) => Try(() => File.Delete(PathOf(id)));

    /// <summary>No request waits for it any longer. It is interrupted unless it has been deleted.</summary>
    public void Release(string id) => running.TryRemove(id, out _);

    public List<PendingApply> Interrupted()
    {
        List<PendingApply> found = [];
        if (!Directory.Exists(directory)) return found;
        foreach (var id in Directory.GetFiles(directory, "*.json").Select(Path.GetFileNameWithoutExtension))
        {
            if (running.ContainsKey(id!)) continue;
            Try(() => found.Add(
                JsonSerializer.Deserialize(File.ReadAllBytes(PathOf(id!)), PendingJson.Default.PendingApply)!));
        }

        return found;
    }

    private static string? Try(Action access)
    {
        try
        {
            access();
            return null;
        }
        catch (Exception error) when (error is JsonException || SqliteFault.IsStorageFault(error))
        {
            return error.Message;
        }
    }

    private string PathOf(string id) => Path.Join(directory, $"{id}.json");
}
