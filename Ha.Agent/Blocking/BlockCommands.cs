using Ha.Core.Contracts;

namespace Ha.Agent.Blocking;

/// <summary>What a request decides.</summary>
internal union BlockDecision(AcceptedBlocks, ChangeRejection);

/// <param name="Entries">The new entries.</param>
internal sealed record AcceptedBlocks(List<BlockEntry> Entries, BlockOutcome Outcome);

/// <summary>Answers one request about blocks from the table, without changing it. Pure.</summary>
internal sealed class BlockCommands(BlockTable table, SparedNetworks spared, long now)
{
    private const int MaxReported = 20;

    /// <summary>A node that returns later than this brings back the lifted blocks that it has.</summary>
    private const long LiftedLifetime = 30 * TimeSpan.MicrosecondsPerDay;

    private readonly List<BlockEntry> entries = [];
    private readonly HashSet<BlockTerms> shared = [];
    private readonly List<string> warnings = [];

    private IEnumerable<BlockEntry> Active => table.All.Where(entry => entry.Terms.Until > now);

    public BlockPage List(BlockQuery query)
    {
        var text = query.Search?.Trim() ?? "";
        var sought = BlockNetwork.TryParse(text) is { } given ? given.Widen(given.Length) : (BlockNetwork?)null;
        var (skip, limit) = (Math.Clamp(query.Skip, 0, table.Count), Math.Clamp(query.Limit, 1, BlockQuery.MaxLimit));
        // Its head is the last of the wanted entries.
        var newest = new PriorityQueue<BlockEntry, (long Stamp, UInt128 Address, int Length)>();
        var total = 0;
        foreach (var entry in Active.Where(entry => sought is { } network
            ? network.Contains(entry.Network) || entry.Network.Contains(network) : HasText(entry, text)))
        {
            var rank = (entry.Terms.Stamp, ~entry.Network.Address, -entry.Network.Length);
            if (total++ < skip + limit) newest.Enqueue(entry, rank);
            else newest.EnqueueDequeue(entry, rank);
        }

        List<ClientBlock> page = [];
        while (newest.Count > skip && newest.Dequeue() is var (network, terms))
        {
            page.Add(new($"{network}", BlockTerms.DateOf(terms.Stamp), terms.Actor, terms.Reason)
            {
                Until = terms.Until == BlockTerms.Forever ? null : BlockTerms.DateOf(terms.Until),
            });
        }

        page.Reverse();
        return new([.. page], total);
    }

    public BlockDecision Add(BlockRequest request, string actor)
    {
        var (reason, until) =
            (request.Reason ?? "", request.Until is { } end ? BlockTerms.TimeOf(end) : BlockTerms.Forever);
        var (networks, errors) = Parse(request.Addresses);
        if (until <= now) errors.Add(new("/until", "Must be in the future."));
        if (reason.Length > ClientBlock.MaxReason || reason.Any(char.IsControl))
            errors.Add(new("/reason", $"Must be one line of at most {ClientBlock.MaxReason} characters."));
        if (errors.Count > 0) return Invalid(errors);

        var (terms, skipped, added) = (new BlockTerms(now, until, until, actor, reason), 0, 0);
        foreach (var network in networks)
        {
            if (FindObstacle(network) is { } obstacle)
            {
                Warn($"{network} cannot be blocked, because it {obstacle}");
                skipped++;
                continue;
            }

            var known = table.Find(network);
            if (known?.Until >= until) continue;
            if (!(known?.Until > now)) added++;
            Put(network, known?.KeptUntil > until ? terms with { KeptUntil = known.KeptUntil } : terms, known);
            if (network.Length == BlockNetwork.HostLength || warnings.Count == MaxReported) continue;
            foreach (var (inner, role) in spared.All.Where(one => network.Contains(one.Key)))
                Warn($"{inner} in {network} stays admitted, because it is {role}");
        }

        if (skipped == networks.Count) return Rejected(ChangeRejectionKind.Conflict, $"{string.Join("; ", warnings)}.");
        return Active.Count() + added is > ClientBlock.MaxCount and var count && added > 0
            ? Rejected(ChangeRejectionKind.TooLarge, $"The cluster would have {count} blocks, but holds at most "
                + $"{ClientBlock.MaxCount}. Lift some, or combine addresses into networks.")
            : new AcceptedBlocks(entries, new(entries.Count, networks.Count - skipped - entries.Count)
            {
                Skipped = skipped, Warnings = [.. warnings],
            });
    }

    public BlockDecision Lift(UnblockRequest request, string actor)
    {
        var (networks, errors) = request.Addresses is { } given ? Parse(given) : ([], []);
        if (errors.Count > 0) return Invalid(errors);
        bool IsLifted(BlockTerms known) => known.Until > now && (request.WithReason ?? known.Reason) == known.Reason;
        foreach (var network in request.Addresses is null ? Active.Select(static entry => entry.Network) : networks)
        {
            if (table.Find(network) is { } known && IsLifted(known))
                Put(network, new(now, 0, Math.Min(known.KeptUntil, now + LiftedLifetime), actor, ""), known);
        }

        // Each address takes up to 128 lookups, so a long list is checked only at its beginning.
        foreach (var network in networks.Take(BlockQuery.MaxLimit))
        {
            var others = from length in Enumerable.Range(0, network.Length + 1)
                let around = network.Widen((byte)length)
                where table.Find(around) is { } known && known.Until > now
                    && !(networks.Contains(around) && IsLifted(known))
                select around;
            foreach (var other in others.Take(1))
                Warn($"{network} stays blocked{(other == network ? " for another reason" : $" as a part of {other}")}");
        }

        var unchanged = Math.Max(0, networks.Count - entries.Count);
        return new AcceptedBlocks(entries, new(entries.Count, unchanged) { Warnings = [.. warnings] });
    }

    private static bool HasText(BlockEntry entry, string text) =>
        entry.Terms.Reason.Contains(text, StringComparison.OrdinalIgnoreCase)
        || entry.Terms.Actor.Contains(text, StringComparison.OrdinalIgnoreCase)
        || ((ReadOnlySpan<char>)entry.Network.Format(stackalloc char[BlockNetwork.MaxText]))
            .Contains(text, StringComparison.OrdinalIgnoreCase);

    private static (HashSet<BlockNetwork> Networks, List<ProblemError> Errors) Parse(ImmutableArray<string> addresses)
    {
        var (networks, errors) = (new HashSet<BlockNetwork>(addresses.Length), new List<ProblemError>());
        if (addresses.IsEmpty) errors.Add(new("/addresses", "Must have at least one address."));
        for (var index = 0; index < addresses.Length && errors.Count < MaxReported; index++)
        {
            if (BlockNetwork.TryParse(addresses[index]) is not { } network)
                Fail("Must be an IP address or a network, such as 203.0.113.7 or 2001:db8::/48.");
            // With a mistyped length, it would block far more than intended.
            else if (network.Widen(network.Length) is var whole && whole != network)
                Fail($"Has bits beyond its prefix length. The whole network is {whole}.");
            else networks.Add(network);

            void Fail(string detail) => errors.Add(new($"/addresses/{index}", detail));
        }

        return (networks, errors);
    }

    private static ChangeRejection Invalid(List<ProblemError> errors) =>
        new() { Kind = ChangeRejectionKind.Invalid, Detail = "No block was changed.", Errors = [.. errors] };

    private static ChangeRejection Rejected(ChangeRejectionKind kind, string detail) =>
        new() { Kind = kind, Detail = detail };

    private string? FindObstacle(BlockNetwork network) => network.Contains(BlockNetwork.AllIPv4)
        ? "includes every IPv4 client" : spared.RoleOf(network) is { } role ? $"is {role}" : null;

    // The stamp must exceed that of the replaced entry, whatever the clock of its node showed.
    private void Put(BlockNetwork network, BlockTerms terms, BlockTerms? replaced)
    {
        if (replaced?.Stamp >= terms.Stamp) terms = terms with { Stamp = replaced.Stamp + 1 };
        if (!shared.TryGetValue(terms, out var same)) shared.Add(same = terms);
        entries.Add(new(network, same));
    }

    private void Warn(string warning)
    {
        if (warnings.Count < MaxReported) warnings.Add(warning);
    }
}
