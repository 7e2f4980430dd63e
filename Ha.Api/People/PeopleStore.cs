using System.Security.Cryptography;
using System.Text.Json;
using Ha.Api.Security;
using Ha.Api.Sharing;
using Ha.Api.Storage;

namespace Ha.Api.People;

/// <summary>
/// The users with tokens of their own, as this node knows them. One file holds them with the hashes of the tokens;
/// <see cref="SharedPeople"/> replicates them.
/// </summary>
internal sealed class PeopleStore
{
    public const int Most = 200;

    private readonly Lock gate = new();
    private readonly string path;
    private volatile Replica<UserRecord> known = new([], []);
    private bool unsaved;

    public PeopleStore(ApiOptions options, ILogger<PeopleStore> log)
    {
        path = options.OwnFile("people.json");
        try
        {
            if (File.Exists(path)) known = Parse(File.ReadAllBytes(path));
        }
        catch (Exception damaged) when (damaged is IOException or UnauthorizedAccessException or JsonException)
        {
            log.PeopleUnreadable(path, damaged.Message); // the other nodes tell them again
        }
    }

    /// <summary>All users in the order of their ids, and the ids of the removed ones.</summary>
    public Replica<UserRecord> All => known;

    /// <summary>The users by name.</summary>
    public IEnumerable<UserRecord> People => known.Records.OrderBy(user => user.Name, StringComparer.OrdinalIgnoreCase);

    /// <summary>The user who has this token; null when it is not valid.</summary>
    /// <remarks>The hashes are those of 32 random bytes, so the time of a comparison reveals nothing.</remarks>
    public UserRecord? OwnerOf(string token) => WithTokenHash(TokenStore.HashOf(token));

    public UserRecord? WithTokenHash(string sha256) => known.Records.FirstOrDefault(user => user.Sha256 == sha256);

    /// <summary>Adds, changes or removes one user.</summary>
    /// <param name="change">Gets the present users and returns the new record; null changes nothing.</param>
    public UserRecord? Change(Func<ImmutableArray<UserRecord>, UserRecord?> change)
    {
        lock (gate)
        {
            if (change(known.Records) is not { } changed) return null;
            var next = Normalize([.. known.Records.Where(user => user.Id != changed.Id), changed], known.Removed);
            OwnerOnly.WriteFile(path, Serialize(next));
            (known, unsaved) = (next, false);
            return changed;
        }
    }

    /// <summary>Merges records of another node; true when something has changed.</summary>
    public bool Merge(Replica<UserRecord> theirs) => Merge(theirs.Removed,
        theirs.Records.Select(user => Find(user.Id)?.Merge(user) ?? user));

    /// <summary>Merges the list of an older node; true when something has changed.</summary>
    public bool MergeLegacy(ImmutableArray<LegacyUser> theirs) => Merge(
        theirs.Where(user => user.IsRemoved).Select(user => user.Id),
        theirs.Where(user => !user.IsRemoved).Select(user => Find(user.Id)?.MergeLegacy(user) ?? UserRecord.Of(user)));

    /// <summary>A new token and the hash that is stored.</summary>
    public static (string Token, string Sha256) NewToken()
    {
        var token = TokenStore.NewToken();
        return (token, TokenStore.HashOf(token));
    }

    public static string NewId() => $"p-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8))}";

    private UserRecord? Find(string id) => known.Records.FirstOrDefault(user => user.Id == id);

    // The sequence of merged records is lazy: it is evaluated under the lock.
    private bool Merge(IEnumerable<string> removed, IEnumerable<UserRecord> merged)
    {
        lock (gate)
        {
            var next = Normalize([.. merged.UnionBy(known.Records, user => user.Id)], known.Removed.Concat(removed));
            var text = Serialize(next);
            var changed = !text.AsSpan().SequenceEqual(Serialize(known));
            // A revocation applies at once, also while the disk is full.
            (known, unsaved) = (next, unsaved || changed);
            if (unsaved) OwnerOnly.WriteFile(path, text);
            unsaved = false;
            return changed;
        }
    }

    // Of users with the same name, the one who had it first keeps it.
    private static Replica<UserRecord> Normalize(ImmutableArray<UserRecord> users, IEnumerable<string> removed)
    {
        var gone = removed.Concat(users.Where(user => user.IsRemoved).Select(user => user.Id)).ToHashSet();
        var names = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        return new(
        [
            .. users.Where(user => !gone.Contains(user.Id))
                .OrderBy(user => user.NameAt).ThenBy(user => user.Id, StringComparer.Ordinal)
                .Select(user => names.Add(user.Name) ? user : user.WithUniqueName())
                .OrderBy(user => user.Id, StringComparer.Ordinal),
        ], [.. gone.Order(StringComparer.Ordinal)]);
    }

    private static byte[] Serialize(Replica<UserRecord> users) =>
        JsonSerializer.SerializeToUtf8Bytes(users, ApiJson.Shared.ReplicaUserRecord);

    private static Replica<UserRecord> Parse(byte[] text)
    {
        using var file = JsonDocument.Parse(text);
        if (file.RootElement.ValueKind == JsonValueKind.Object && file.RootElement.TryGetProperty("people", out _))
            return Normalize([.. file.Deserialize(ApiJson.Shared.LegacyUsers)!.People.Select(UserRecord.Of)], []);
        return file.Deserialize(ApiJson.Shared.ReplicaUserRecord)
            is { Records.IsDefault: false, Removed.IsDefault: false } users
            ? users : throw new JsonException("The file holds no list of users.");
    }
}
