using Ha.Agent.Safety.Witness;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>The grant record on a witness.</summary>
internal sealed class WitnessGrant(WitnessClient witness) : IGrantStore
{
    private Guid revision;

    public GrantRecord? Known { get; private set; }

    public GrantRecord? Read(MonotonicTime until)
    {
        Exchange(WitnessVerb.Read, [], until);
        return Known;
    }

    // The response to a retransmission also shows the new record, although only the first datagram has written it.
    public bool Replace(GrantRecord next, MonotonicTime until)
    {
        Exchange(WitnessVerb.Write, JsonSerializer.SerializeToUtf8Bytes(next, ArbiterJson.Default.GrantRecord), until);
        return Known == next;
    }

    public void Forget() => Known = null;

    private void Exchange(WitnessVerb verb, byte[] value, MonotonicTime until)
    {
        (revision, var stored) = witness.Exchange(verb, revision, value, until);
        // An unreadable record counts as lost, so it is replaced, and no node gets the grant for one lease.
        Known = ArbiterJson.Default.GrantRecord.ParseOrDefault(stored);
    }
}
