using System.Text.Json.Serialization.Metadata;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Access.Users;

/// <summary>
/// The stored users, with the hashes of their tokens. <c>users.json</c> has the records. <c>people.json</c> repeats
/// them in the format of the release db4ea691, so that they survive a downgrade.
/// </summary>
internal sealed class UserFiles(ApiOptions options, ILogger log)
{
    private readonly string path = options.OwnFile("users.json");
    private readonly string legacyPath = options.OwnFile("people.json");

    public static byte[] Serialize(Replica<UserRecord> users) =>
        JsonSerializer.SerializeToUtf8Bytes(users, ApiJson.Shared.ReplicaUserRecord);

    /// <summary>The records, and the users that an older release has added or changed afterwards.</summary>
    public (Replica<UserRecord> Stored, ImmutableArray<LegacyUser> Changed) Read()
    {
        var stored = Read(path, ApiJson.Shared.ReplicaUserRecord,
            static users => users is { Records.IsDefault: false, Removed.IsDefault: false }) ?? new([], []);
        var legacy = Read(legacyPath, ApiJson.Shared.LegacyUsers, static users => !users.People.IsDefault)?.People;
        return (stored, [.. (legacy ?? []).Except(stored.Records.Select(static user => user.ToLegacy()))]);
    }

    // After a crash in between, the next start merges a stale people.json, which cannot undo a revocation.
    public void Write(Replica<UserRecord> users)
    {
        OwnerOnly.WriteFile(path, Serialize(users));
        OwnerOnly.WriteFile(legacyPath, JsonSerializer.SerializeToUtf8Bytes(
            new([.. users.Records.Select(static user => user.ToLegacy())]), ApiJson.Shared.LegacyUsers));
    }

    private T? Read<T>(string file, JsonTypeInfo<T> type, Func<T, bool> isComplete) where T : class
    {
        try
        {
            if (!File.Exists(file)) return null;
            return JsonSerializer.Deserialize(File.ReadAllBytes(file), type) is { } content && isComplete(content)
                ? content : throw new JsonException("The file contains no list of users.");
        }
        catch (Exception damaged) when (damaged is IOException or UnauthorizedAccessException or JsonException)
        {
            // The other nodes send the users again.
            log.PeopleUnreadable(file, damaged.Message);
            return null;
        }
    }
}
