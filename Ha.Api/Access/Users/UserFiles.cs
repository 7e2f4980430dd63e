using System.Text.Json.Serialization.Metadata;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Access.Users;

/// <summary>
/// The stored users, with the hashes of their tokens. <c>users.json</c> has the records. A <see cref="PeopleFile"/> is
/// only read, and the first write deletes it.
/// </summary>
internal sealed class UserFiles(ApiOptions options, ILogger log)
{
    private readonly string path = options.OwnFile("users.json");
    private readonly string peoplePath = options.OwnFile("people.json");

    public bool NeedsMigration => File.Exists(peoplePath);

    public static byte[] Serialize(Replica<UserRecord> users) =>
        JsonSerializer.SerializeToUtf8Bytes(users, ApiJson.Shared.ReplicaUserRecord);

    /// <summary>The records, and the changes that only <c>people.json</c> has.</summary>
    public (Replica<UserRecord> Stored, Replica<UserRecord> Migrated) Read()
    {
        Replica<UserRecord> none = new([], []);
        var stored = !File.Exists(path) ? none : Read(path, ApiJson.Shared.ReplicaUserRecord,
            static users => users is { Records.IsDefault: false, Removed.IsDefault: false });
        // Only the records show whether people.json is stale, and would restore a revoked token.
        if (stored is null) return (none, none);
        var people = Read(peoplePath, ApiJson.Shared.PeopleFile, static file => !file.People.IsDefault)?.People ?? [];
        return (stored, new(
        [
            .. people.Select(static entry => entry.ToRecord()).Where(user => !user.IsRemoved
                && !stored.Records.Any(own => own.Id == user.Id && own.ChangedAt >= user.ChangedAt)),
        ], [.. people.Where(static entry => entry.Sha256.Length == 0).Select(static entry => entry.Id)]));
    }

    public void Write(Replica<UserRecord> users)
    {
        OwnerOnly.WriteFile(path, Serialize(users));
        File.Delete(peoplePath);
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
