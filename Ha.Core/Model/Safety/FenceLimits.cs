namespace Ha.Core.Model.Safety;

/// <summary>Where the configured fence devices give less than a node that is certainly stopped.</summary>
/// <param name="Isolating">Ids of the devices in levels that leave a node running; empty when there are none.</param>
/// <param name="Unfenceable">Nodes that have levels, but no usable one; empty when there are none.</param>
internal readonly record struct FenceLimits(ImmutableArray<string> Isolating, ImmutableArray<string> Unfenceable)
{
    public static FenceLimits Of(ImmutableArray<string> nodes, SafetySettings safety, Func<FenceDevice, bool> isolates)
    {
        if (safety.Devices.IsEmpty) return new([], []);
        var isolating = new SortedSet<string>(StringComparer.Ordinal);
        var unfenceable = new List<string>();
        foreach (var node in nodes)
        {
            var stages = FenceTopology.Of(safety, node);
            if (!stages.IsEmpty && !stages.Any(IsUsable)) unfenceable.Add(node);
            foreach (var stage in stages.Where(stage => IsUsable(stage) && stage.OnlyIsolates(isolates)))
                isolating.AddRange(stage.Devices.Where(isolates).Select(static device => device.Id));
        }

        return new([.. isolating], [.. unfenceable]);
    }

    private static bool IsUsable(FenceStage stage) => !stage.HasOnlyHeuristics
        && stage.Devices.All(static device => KnownFenceAgents.Refusal(device.Agent) is null);
}
