using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Access.Users;

/// <summary>
/// The users with tokens of their own, as this node knows them. <see cref="UserFiles"/> stores them, and
/// <see cref="UserReplicator"/> replicates them.
/// </summary>
internal sealed class UserStore
{
    public const int MaxUsers = 200;

    private readonly Lock gate = new();
    private readonly UserFiles files;
    private volatile Replica<UserRecord> known = new([], []);
    private bool unsaved;

    public UserStore(ApiOptions options, ILogger<UserStore> log)
    {
        files = new(options, log);
        var (stored, migrated) = files.Read();
        // After a restore, the file has the backup's and the host's copy of a record.
        known = Normalize([.. stored.Records.GroupBy(static user => user.Id)
            .Select(static copies => copies.Aggregate(static (first, second) => first.Merge(second)))], stored.Removed);
        (known, unsaved) = (With(migrated), files.NeedsMigration);
    }

    /// <summary>All users in the order of their ids, and the ids of the removed ones.</summary>
    public Replica<UserRecord> All => known;

    /// <summary>The users by name.</summary>
    public IEnumerable<UserRecord> Users => known.Records.OrderBy(user => user.Name, StringComparer.OrdinalIgnoreCase);

    /// <summary>The record with this token, even if it has expired; null if there is none.</summary>
    /// <remarks>The hashes are those of 32 random bytes, so the time of a comparison reveals nothing.</remarks>
    public UserRecord? WithTokenHash(string sha256) => known.Records.FirstOrDefault(user => user.Sha256 == sha256);

    /// <summary>Adds, changes or removes one user.</summary>
    /// <param name="change">Gets the present users and returns the new record; null changes nothing.</param>
    public UserRecord? Change(Func<ImmutableArray<UserRecord>, UserRecord?> change)
    {
        lock (gate)
        {
            if (change(known.Records) is not { } changed) return null;
            var next = Normalize([.. known.Records.Where(user => user.Id != changed.Id), changed], known.Removed);
            files.Write(next);
            (known, unsaved) = (next, false);
            return changed;
        }
    }

    /// <summary>Whether a change is in effect that has not been written.</summary>
    public bool IsUnsaved => Volatile.Read(ref unsaved);

    /// <summary>Merges records of another node; true when something has changed.</summary>
    public bool Merge(Replica<UserRecord> theirs)
    {
        lock (gate)
        {
            var next = With(theirs);
            var changed = !UserFiles.Serialize(next).AsSpan().SequenceEqual(UserFiles.Serialize(known));
            // A revocation applies at once, also while the disk is full.
            (known, unsaved) = (next, unsaved || changed);
            if (unsaved) files.Write(next);
            unsaved = false;
            return changed;
        }
    }

    public static (string Token, string Sha256) NewToken()
    {
        var token = Secrets.NewToken();
        return (token, Secrets.HashOf(token));
    }

    public static string NewId() => $"p-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8))}";

    private UserRecord? Find(string id) => known.Records.FirstOrDefault(user => user.Id == id);

    private Replica<UserRecord> With(Replica<UserRecord> theirs) => Normalize(
        [.. theirs.Records.Select(user => Find(user.Id)?.Merge(user) ?? user).UnionBy(known.Records, user => user.Id)],
        known.Removed.Concat(theirs.Removed));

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
}
