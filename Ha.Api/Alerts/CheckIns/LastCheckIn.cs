using Ha.Api.Alerts.Settings;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.CheckIns;

/// <summary>The result of a call, as it is replicated.</summary>
/// <param name="Id">Always the same, because only the last call is kept.</param>
/// <param name="Setting">The stamp of the URL that was called.</param>
/// <param name="Stamp">Orders the calls.</param>
internal sealed record CheckInRecord(string Id, long Setting, long Stamp, CheckIn Call) : IReplicated;

/// <summary>Replicates the last call of any node. It changes every minute, so it is kept only in memory.</summary>
internal sealed class LastCheckIn(AgentClient agent, TimeProvider clock)
    : RecordReplicator<CheckInRecord>(agent, PeerTopics.CheckIns, clock)
{
    private readonly Lock gate = new();
    private volatile CheckInRecord? last;

    /// <summary>The last call to the URL of this setting; null if none is known.</summary>
    public CheckIn? To(SettingRecord setting) =>
        last is { } known && known.Setting == setting.ChangedAt ? known.Call : null;

    public void Record(SettingRecord setting, CheckIn call)
    {
        var stamp = ChangeStamp.After(last?.Stamp ?? 0, call.At.ToMicroseconds());
        if (Keep(new("last", setting.ChangedAt, stamp, call))) Announce();
    }

    protected override Replica<CheckInRecord> Read() => new(last is { } known ? [known] : [], []);

    protected override bool Merge(Replica<CheckInRecord> theirs) =>
        theirs.Records is [{ Id: not null, Call: not null } record] && Keep(record);

    protected override void HeldUp(string reason)
    {
        // Nothing is stored.
    }

    private bool Keep(CheckInRecord record)
    {
        lock (gate)
        {
            if (last is { } known && (record.Setting, record.Stamp).CompareTo((known.Setting, known.Stamp)) <= 0)
                return false;
            last = record;
            return true;
        }
    }
}
