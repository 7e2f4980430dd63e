using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Observations;

/// <summary>Appends to the log what the local node sees of each virtual IP, and of each group that has none.</summary>
internal sealed class AddressRecorder(ObservationLog log, AnsweredClients clients)
{
    private Dictionary<(string Check, string Node), DateTimeOffset> failingChecks = [];
    private bool didPeerServe;

    /// <summary>Whether this node cannot know what the other nodes run.</summary>
    public static bool IsCutOff(ClusterSnapshot cluster) =>
        ClientProblems.Isolation(cluster) is not null || Standstill.IsMinority(cluster);

    /// <summary>When a node that is lost, silent or isolated last responded; null for any other node.</summary>
    public static DateTimeOffset? LostAt(ClusterSnapshot cluster, string? name) =>
        cluster.Nodes.FirstOrDefault(node => node.Name == name) switch
        {
            { SilentSince: { } since } => since,
            // The gateway is rarely asked while a peer responds.
            { IsLocal: true } when cluster.GatewayLoss is { } loss && ClientProblems.Isolation(cluster) is not null =>
                cluster.Nodes.Select(static node => node.LastHeardAt).Append(loss.LastReplyAt).Max(),
            { State: NodeState.Dead or NodeState.HalfConnected } node => node.HostRespondedAt ?? node.LastHeardAt,
            _ => null,
        };

    /// <summary>The virtual IPs that the prober finds served by a node that is no member.</summary>
    public IEnumerable<ServedAddress> ServedElsewhere(ClusterSnapshot cluster) =>
        from target in Subjects.Groups(cluster).SelectMany(Subjects.Of)
        let node = (log.OpenRun(target.Subject, RunKind.Served) ?? log.OpenRun(target.Subject, RunKind.Resolved)
            ?? log.OpenRun(target.Subject, RunKind.Claimed))?.On
        where node is not null && !cluster.View!.Members.Contains(node)
        select new ServedAddress(target.Vip!.Vip!.Address, node);

    public void Observe(ClusterSnapshot cluster, Reading reading)
    {
        if (cluster.Groups.SelectMany(static group => group.Resources)
            .FirstOrDefault(resource => resource.Id == reading.Resource)?.Vip is not { } vip) return;
        var subject = Subjects.Address(vip.Address);
        log.Begin(subject, reading.From);
        if (reading.AnsweredAt is not { } last)
        {
            Set(RunKind.Served, reading is { Sight: Sight.Served, IsByArp: false });
            Set(RunKind.Resolved, reading is { Sight: Sight.Served, IsByArp: true });
            Set(RunKind.Failed, reading.Sight == Sight.Failed);
            Set(RunKind.Claimed, holds: false);
        }
        else
        {
            last = Period.Later(reading.From, last);
            clients.Note(subject, cluster.Node, new(reading.From, last));
            // That peer finds this node failed too, but this node may crash before it learns that.
            if (reading.PeerLostAt is { } lostAt) clients.Refute(subject, cluster.Node, Period.Of(lostAt, to: null));
            // A node serves before it has a view, and before it notices the end of its isolation.
            var knownFrom = log.OpenRun(subject, RunKind.Running) is { } run && run.On == cluster.Node
                ? run.From : Period.Open;
            if (reading.From < knownFrom
                && !log.Find(subject)!.Periods(RunKind.Served, cluster.Node).Any(known => known.To >= knownFrom))
                log.Put(subject, new(RunKind.Served, cluster.Node, reading.From, last));
        }

        void Set(RunKind kind, bool holds) =>
            log.Set(subject, kind, holds ? new(kind, reading.On, reading.From) : null, reading.From);
    }

    /// <summary>The local node has reached no other host in a period that has ended.</summary>
    public void NoteIsolation(ClusterSnapshot cluster, Period period)
    {
        foreach (var (subject, _) in Subjects.Groups(cluster).SelectMany(Subjects.Of))
        {
            if (log.Find(subject)?.Periods(RunKind.Running, cluster.Node).Any(ran => ran.To >= period.From) != true
                && log.OpenRun(subject, RunKind.Running)?.On != cluster.Node) continue;
            // It is dated by the peers' silence, which may have begun earlier.
            foreach (var part in period.Without(clients.Of(subject)).OrderBy(static part => part.Length).TakeLast(1))
                log.Put(subject, new(RunKind.Failed, cluster.Node, part.From, part.To));
        }
    }

    /// <summary>The local node has announced its addresses at the end of a period that began with its absence.
    /// </summary>
    public void NoteAnnouncement(ClusterSnapshot cluster, Period period)
    {
        foreach (var (subject, vip) in Subjects.Groups(cluster).SelectMany(Subjects.Of))
        {
            if (vip?.Vip is not { IsRouted: not true }
                || log.Find(subject)?.Periods(RunKind.Running, cluster.Node).Any() != true) continue;
            log.Put(subject, new(RunKind.Unannounced, cluster.Node, period.From, period.To));
            // Clients that have asked for the address again have found it without an announcement.
            foreach (var (from, to) in clients.Of(subject).Where(one => period.Contains(one.From)).TakeLast(1))
                log.Put(subject, new(RunKind.Served, cluster.Node, from, to));
        }
    }

    /// <summary>The agent has stalled for less than a deadtime, which is enough to end a BGP session.</summary>
    public void NoteShortStall(ClusterSnapshot cluster, Period stall)
    {
        foreach (var (subject, vip) in Subjects.Groups(cluster).SelectMany(Subjects.Of))
        {
            if (vip?.Vip?.IsRouted == true && log.OpenRun(subject, RunKind.Running)?.On == cluster.Node)
                log.Put(subject, new(RunKind.Stalled, cluster.Node, stall.From, stall.To));
        }
    }

    /// <summary>A node without a view knows only what it runs itself.</summary>
    public void ObserveAlone(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var kept = from served in Subjects.Groups(cluster)
                   from target in Subjects.Of(served)
                   where log.OpenRun(target.Subject, RunKind.Running)?.On == cluster.Node
                       && FindHolder(cluster, served, target.Vip, cluster.Node) == cluster.Node
                   select target.Subject;
        foreach (var subject in log.Own.Select(static track => track.Subject).Except(kept))
            log.Doubt(subject, RunKind.Running, now);
    }

    public void Observe(ClusterSnapshot cluster, GroupCauses causes, DateTimeOffset now)
    {
        failingChecks = cluster.Checks.SelectMany(static check => check.Nodes
                .Where(static on => on.State is CheckState.Failing or CheckState.Unhealthy)
                .Select(on => (check.Id, on.Node)))
            .ToDictionary(static key => key, key => failingChecks.GetValueOrDefault(key, now));
        RecordPeersClients(cluster, now);
        foreach (var group in Subjects.Groups(cluster))
        {
            var condition = ServiceCondition.Of(cluster, group);
            List<Handover> known = [.. Subjects.Of(group)
                .Select(target => Observe(cluster, group, condition, target.Subject, target.Vip, now))
                .OfType<Handover>()];
            if (known is not [])
                causes.Observe(cluster, group, known.Find(static one => one.IsInterrupted) ?? known[0], now);
        }
    }

    // Reports are missing after a view change or a restart of the agent. In maintenance mode, an absent agent may have
    // left its resources running.
    private static bool IsUnknown(ClusterSnapshot cluster, GroupSnapshot group, string? holder)
    {
        var states = cluster.Nodes.Where(node => node.Name == (holder ?? node.Name)
                && node.State is NodeState.Online or NodeState.Joining or NodeState.Leaving)
            .SelectMany(node => Redundancy.WithClones(cluster, group).SelectMany(static part => part.Resources)
                .SelectMany(static resource => resource.Nodes).Where(there => there.Node == node.Name))
            .Select(static there => there.State).ToHashSet();
        return states.Contains(ResourceState.Unknown)
            || (Deliberate.MayRunUnmanaged(cluster, group) && !states.SetEquals([ResourceState.Stopped]));
    }

    // A routed address gets clients only while its route is announced, and its former owner's lasts through a drain.
    private static string? FindHolder(ClusterSnapshot cluster, GroupSnapshot group, ResourceSnapshot? vip, string? last)
    {
        var parts = Redundancy.WithClones(cluster, group).SelectMany(static part => part.Resources)
            .Where(resource => resource.Vip is null || resource.Id == vip?.Id).ToList();
        var isShutOut = ClientProblems.Isolation(cluster) is not null
            || (vip is not null && cluster.EarlyTakeover?.Closed?.Contains(vip.Id) == true);
        return group.ActiveOn.Where(node => LostAt(cluster, node) is null && !(isShutOut && node == cluster.Node))
            .OrderBy(node => (node != cluster.Node, node != last))
            .FirstOrDefault(node => parts.TrueForAll(resource => resource.Nodes.Any(on => on.Node == node
                && on.State == ResourceState.Started && (resource.Vip?.IsRouted != true || on.WaitsFor is null))))
            ?? (vip?.Vip?.IsRouted == true
                ? vip.Nodes.FirstOrDefault(on => on.Node == last && on.Drain is not null)?.Node : null);
    }

    // A peer that blocks this node cannot send its log, but its heartbeats still say that it answers its clients.
    private void RecordPeersClients(ClusterSnapshot cluster, DateTimeOffset now)
    {
        var serves = cluster.View!.Authority?.Obstacle == AuthorityObstacle.PeerHoldsAddress;
        if (serves == didPeerServe) return;
        didPeerServe = serves;
        foreach (var (subject, _) in Subjects.Groups(cluster).SelectMany(Subjects.Of))
        {
            if (log.OpenRun(subject, RunKind.Failed) is not { } failure) continue;
            if (serves && !cluster.Nodes.Any(node => node.Name == failure.On && node.State == NodeState.HalfConnected))
                continue;
            // A peer that is back sends its log, which says since when.
            log.Set(subject, RunKind.Claimed, serves ? failure with { Kind = RunKind.Claimed } : null,
                LostAt(cluster, failure.On) ?? failure.From);
        }
    }

    /// <returns>Null while the state is unknown, and for a subject that has never run.</returns>
    private Handover? Observe(ClusterSnapshot cluster, GroupSnapshot group, ServiceCondition condition, string subject,
        ResourceSnapshot? vip, DateTimeOffset now)
    {
        log.Begin(subject, now);
        var last = log.Find(subject)!.Runs.LastOrDefault(static run => run.Kind == RunKind.Running);
        var holder = FindHolder(cluster, group, vip, last?.On);
        if (holder is null && (last is null || IsUnknown(cluster, group, last.On)))
        {
            log.Doubt(subject, RunKind.Running, now);
            return null;
        }

        var before = last is { To: null } ? last.On : null;
        var answered = before == cluster.Node ? clients.Of(subject).LastOrDefault() : default;
        var endedAt = Period.Earlier(Period.Later(LostAt(cluster, before) ?? now, answered.To), now);
        // The agent may end with its resources, before it learns of a failure that these clients refute.
        if (holder != before && answered.To > last?.From)
            log.Put(subject, new(RunKind.Served, before, answered.From, answered.To));
        log.Set(subject, RunKind.Running, holder is null ? null : new(RunKind.Running, holder, now), endedAt);
        if (vip?.Vip is { IsRouted: not true })
        {
            var stoppedAt = before is null ? log.OpenRun(subject, RunKind.Stopped)?.From : endedAt;
            RecordLostPeers(cluster, subject, holder is null || holder == before ? null : stoppedAt, now);
        }

        if (!IsCutOff(cluster) && (holder is null || endedAt < now))
            log.Set(subject, RunKind.Stopped, new(RunKind.Stopped, On: null, endedAt), now);
        if (holder is not null || IsCutOff(cluster)) log.Set(subject, RunKind.Stopped, next: null, now);

        var fault = RecordFailures(cluster, group, condition, subject, vip, (before, holder), now);
        return new(last?.On, holder, HasEnded: before is not null && before != holder, fault);
    }

    /// <param name="stoppedAt">Since when no member had run the address, if one has just taken it.</param>
    private void RecordLostPeers(ClusterSnapshot cluster, string subject, DateTimeOffset? stoppedAt, DateTimeOffset now)
    {
        foreach (var peer in cluster.Nodes)
        {
            if (peer.IsLocal || LostAt(cluster, peer.Name) is not { } lostAt) continue;
            // This node may have restarted by the time that it learns what the peer has seen.
            clients.Refute(subject, cluster.Node, Period.Of(lostAt, to: null));
            // A quick takeover comes before the prober's result, and after one the former holder is not judged. Any
            // success refutes this if only the heartbeats were lost.
            if (!(lostAt <= stoppedAt && stoppedAt < now) || IsCutOff(cluster)
                || !log.Find(subject)!.Periods(RunKind.Running, peer.Name).Any()) continue;
            log.Put(subject, new(RunKind.Replaced, peer.Name, stoppedAt.Value, now));
            // The prober's successes were only handshakes of the peer's kernel.
            if (peer.IsHung) log.Put(subject, new(RunKind.Broken, peer.Name, stoppedAt.Value, now));
        }
    }

    // A failure counts only from when its node has had the address. A check that moves the group has failed before.
    private VerdictProblem? RecordFailures(ClusterSnapshot cluster, GroupSnapshot group, ServiceCondition condition,
        string subject, ResourceSnapshot? vip, (string? Before, string? Now) holder, DateTimeOffset now)
    {
        var since = log.OpenRun(subject, RunKind.Running)?.From ?? now;
        var fault = holder.Now is null || IsCutOff(cluster) ? null : condition.Fault;
        var ports = condition.Failures.OfAddresses.FindAll(port => port.Address == (vip?.Vip!.Address ?? port.Address));
        var from = Period.Later(since, Period.Earlier(condition.LastSuccess ?? now, now));
        var isBroken = fault is not null
            && (!condition.IsSymptom || ports.Exists(static port => port.IsSilent || port.IsGatewayError));
        var isRefused = fault is not null && !isBroken
            && ports.Exists(port => port.From == port.On || vip?.Vip!.IsRouted == true);
        Run? broken = isBroken ? new(RunKind.Broken, holder.Now, from) : null;
        foreach (var check in cluster.Checks.Where(check => ClientProblems.Controls(check, group)
            && (check.Group is not null || holder.Before != holder.Now)))
        {
            if (check.Nodes.FirstOrDefault(on => on.Node == holder.Before) is not { State: CheckState.Unhealthy } on)
                continue;
            broken = new(RunKind.Broken, on.Node, failingChecks[(check.Id, on.Node)]);
            fault = ClientProblems.Check(group, check, on);
        }

        var endedAt = holder.Now == holder.Before && condition.FirstSuccess is { } first && first < now ? first : now;
        Set(RunKind.Broken, broken);
        Set(RunKind.Refused, isRefused ? new(RunKind.Refused, holder.Now, from) : null);
        return broken is not null || isRefused ? fault : null;

        void Set(RunKind kind, Run? run) =>
            log.Set(subject, kind, run, endedAt > log.OpenRun(subject, kind)?.From ? endedAt : now);
    }
}

/// <summary>The holder of an address in one snapshot.</summary>
/// <param name="Last">The node that ran it last, before this snapshot.</param>
/// <param name="HasEnded">Whether that node has lost it in this snapshot.</param>
/// <param name="Fault">Why its clients fail although it runs; null if nothing shows that they do.</param>
internal sealed record Handover(string? Last, string? Holder, bool HasEnded, VerdictProblem? Fault)
{
    public bool IsInterrupted => Holder is null || HasEnded || Fault is not null;
}
