using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>A dashboard session that its user has ended.</summary>
/// <param name="Actor">Name of the token that reported it.</param>
/// <param name="KeptUntil">When the record is dropped, microseconds since 1970.</param>
internal sealed record SignOutRecord(string Id, string Actor, long KeptUntil) : IReplicated;

/// <summary>Stores and replicates sign-outs, so that the dashboards of all nodes reject the session.</summary>
internal sealed class SignOutStore : RecordReplicator<SignOutRecord>
{
    /// <summary>The limit is for each name, so that one token cannot crowd out the sign-outs of another.</summary>
    public const int MaxPerActor = 2000;

    /// <summary>A session lasts twelve hours; the rest allows for wrong clocks.</summary>
    public const int KeptDays = 7;

    private readonly Lock gate = new();
    private readonly string path;
    private readonly ILogger<SignOutStore> log;
    private volatile ImmutableDictionary<string, SignOutRecord> known =
        ImmutableDictionary<string, SignOutRecord>.Empty;

    public SignOutStore(ApiOptions options, AgentClient agent, TimeProvider clock, ILogger<SignOutStore> log)
        : base(agent, PeerTopics.SignOuts, clock)
    {
        (path, this.log) = (options.OwnFile("sign-outs.json"), log);
        try
        {
            if (File.Exists(path)
                && JsonSerializer.Deserialize(File.ReadAllBytes(path), ApiJson.Shared.ReplicaSignOutRecord)
                    is { Records.IsDefault: false } stored) known = With(stored.Records);
        }
        catch (Exception damaged) when (damaged is IOException or UnauthorizedAccessException or JsonException)
        {
            log.SignOutsNotStored(path, damaged.Message);
        }
    }

    public bool Contains(string session) => known.ContainsKey(session);

    /// <summary>Records a sign-out; false when the actor has reached the limit.</summary>
    public bool Add(string session, string actor)
    {
        lock (gate)
        {
            if (!Contains(session) && Read().Records.Count(record => record.Actor == actor) >= MaxPerActor)
                return false;
            Merge(new([new(session, actor, Clock.GetUtcNow().AddDays(KeptDays).ToMicroseconds())], []));
        }

        Announce();
        return true;
    }

    protected override Replica<SignOutRecord> Read() => new([.. With([]).Values], []);

    protected override bool Merge(Replica<SignOutRecord> theirs)
    {
        lock (gate)
        {
            var next = With(theirs.Records);
            if (next == known) return false;
            known = next;
            try
            {
                OwnerOnly.WriteFile(
                    path, JsonSerializer.SerializeToUtf8Bytes(Read(), ApiJson.Shared.ReplicaSignOutRecord));
            }
            catch (Exception error) when (SqliteFault.IsStorageFault(error))
            {
                HeldUp(error.Message); // the sign-out applies all the same
            }

            return true;
        }
    }

    protected override void HeldUp(string reason) => log.SignOutsNotStored(path, reason);

    // The same instance as the present one when nothing is added and nothing has expired.
    private ImmutableDictionary<string, SignOutRecord> With(ImmutableArray<SignOutRecord> more)
    {
        var now = Clock.GetUtcNow().ToMicroseconds();
        var next = known;
        foreach (var expired in next.Values.Where(record => record.KeptUntil <= now)) next = next.Remove(expired.Id);
        foreach (var record in more.Where(record => record.KeptUntil > now))
        {
            if (!next.TryGetValue(record.Id, out var own) || record.KeptUntil > own.KeptUntil
                || (record.KeptUntil == own.KeptUntil && string.CompareOrdinal(record.Actor, own.Actor) > 0))
                next = next.SetItem(record.Id, record);
        }

        return next;
    }
}
