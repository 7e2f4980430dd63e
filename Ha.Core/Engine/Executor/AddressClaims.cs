using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Executor;

/// <summary>Each node reports the MAC address that it sees for each virtual IP, and the owner verifies it.</summary>
internal sealed class AddressClaims(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
    LocalResourceSet local)
{
    private static readonly TimeSpan MinConfirmationTime = TimeSpan.FromSeconds(2);

    private readonly ClaimWatch watch = new(MinConfirmationTime + options.Keepalive);
    private bool haveChanges;

    public MonotonicTime NextDeadline => watch.Next;

    /// <summary>The owners as this node sees them.</summary>
    public ImmutableArray<AddressMapping> Mappings { get; private set; } = [];

    public bool IsDue => haveChanges || watch.Next <= step.At;

    public void Note(AddressesMapped seen)
    {
        var kept = Mappings.ToDictionary(other => other.Resource, StringComparer.Ordinal);
        foreach (var mapping in seen.Mappings)
        {
            kept.Remove(mapping.Resource);
            if (mapping.Hardware is null || local.Find(mapping.Resource) is null) watch.Forget(mapping.Resource);
            else kept.Add(mapping.Resource, mapping);
        }

        Mappings = [.. kept.Values.OrderBy(other => other.Resource, StringComparer.Ordinal)];
        step.RequestReport();
        haveChanges = true;
    }

    /// <summary>Whether this node has asked for an address, and no host answers.</summary>
    public bool IsUnanswered(string resource)
    {
        foreach (var mapping in Mappings)
        {
            if (mapping.Resource == resource) return mapping is { IsOwn: false, Hardware: "" };
        }

        return false;
    }

    public void NoteReport() => haveChanges = true;

    /// <summary>Announces an owned address again if no peer sees it here.</summary>
    public void Verify()
    {
        haveChanges = false;
        if (Mappings.IsEmpty) return;
        var sightings = Sightings();
        foreach (var mapping in Mappings)
        {
            if (!mapping.IsOwn || local.Find(mapping.Resource) is not { State: ResourceState.Started } resource)
                watch.Forget(mapping.Resource);
            else
                Verify(resource, mapping.Hardware!, [.. sightings[mapping.Resource]]);
        }
    }

    /// <summary>
    /// The virtual IPs that this node waits for because another host uses them, where that host is a cluster node. The
    /// coordinator moves these, and a failover must not wait for their release.
    /// </summary>
    public IEnumerable<string> WaitedForAndHeldByMembers()
    {
        foreach (var peer in nodes.Peers)
        {
            if (!peer.IsAlive || peer.Report is not { } report) continue;
            foreach (var mapping in report.Mappings)
            {
                if (mapping is { IsOwn: true, Hardware: { Length: > 0 } hardware }
                    && local.Find(mapping.Resource)?.Condition.Current is { Kind: WaitKind.AddressInUse } condition
                    && condition.Subject == hardware)
                    yield return mapping.Resource;
            }
        }
    }

    private void Verify(LocalResource resource, string hardware, List<(string Node, string Hardware)> sightings)
    {
        var id = resource.Definition.Id;
        switch (watch.Evaluate(id, hardware, [.. sightings.Select(one => one.Hardware)], step.At))
        {
            case ClaimVerdict.Fine:
                break;
            case ClaimVerdict.Unconfirmed:
                local.AnnounceAgain(resource, step.Effects);
                events.Emit(EventKind.AddressUnconfirmed, EventSeverity.Error, id,
                    VirtualIpMessages.VipUnconfirmed(id, nodes.LocalName, hardware, [.. sightings.Select(Describe)]));
                break;
            case ClaimVerdict.StillUnconfirmed:
                local.AnnounceAgain(resource, step.Effects);
                break;
            case ClaimVerdict.Confirmed:
                events.Emit(EventKind.AddressConfirmed, EventSeverity.Info, id,
                    VirtualIpMessages.VipConfirmed(id, nodes.LocalName,
                        [.. sightings.Where(one => one.Hardware == hardware).Select(one => one.Node)]));
                break;
        }
    }

    // A second owner sees only itself; the coordinator resolves that conflict.
    private ILookup<string, (string Node, string Hardware)> Sightings() => (
        from peer in nodes.Peers
        where peer.IsAlive
        from mapping in peer.Report?.Mappings ?? []
        where mapping is { IsOwn: false, Hardware: not null }
        select (mapping.Resource, Sighting: (peer.Name, mapping.Hardware!)))
        .ToLookup(static one => one.Resource, static one => one.Sighting, StringComparer.Ordinal);

    private static Message Describe((string Node, string Hardware) sighting) => sighting.Hardware.Length == 0
        ? VirtualIpMessages.VipNoSighting(sighting.Node)
        : VirtualIpMessages.VipSighting(sighting.Node, sighting.Hardware);
}
