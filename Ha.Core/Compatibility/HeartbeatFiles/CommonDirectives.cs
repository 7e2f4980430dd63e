namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// The ha.cf directives that should match on all nodes. Nodes exchange them because the files are edited node by node.
/// Defaults derived from another directive are omitted.
/// </summary>
public static class CommonDirectives
{
    /// <summary>One line for each directive: its name, then its arguments.</summary>
    public static ImmutableArray<string> Of(HaCf file)
    {
        var lines = ImmutableArray.CreateBuilder<string>();
        lines.Add($"keepalive {Time(file.Keepalive)}");
        lines.Add($"deadtime {Time(file.Deadtime)}");
        if (file.Warntime != file.Deadtime / 2) lines.Add($"warntime {Time(file.Warntime)}");
        if (file.Initdead != TimingDraft.DefaultInitdead(file.Deadtime)) lines.Add($"initdead {Time(file.Initdead)}");
        if (file.PingNames.Length > 0)
        {
            lines.Add($"ping {string.Join(' ', file.PingNames.Order(StringComparer.Ordinal))}");
            if (file.Deadping != TimingDraft.DefaultDeadping(file.Deadtime))
                lines.Add($"deadping {Time(file.Deadping)}");
        }

        if (file.MovesByConnectivity) lines.Add("respawn ipfail");
        return lines.ToImmutable();
    }

    /// <summary>For example <c>deadtime is 10 on s1 and 30 on s2</c>; empty if nothing differs.</summary>
    public static string Differences(IEnumerable<(string Node, ImmutableArray<string> Lines)> files)
    {
        var nodes = files.OrderBy(static one => one.Node, StringComparer.Ordinal)
            .Select(static one => (one.Node, Values: one.Lines.Select(static line => line.Split(' ', 2))
                .GroupBy(static words => words[0], StringComparer.Ordinal)
                .ToDictionary(static words => words.Key, static words => words.First()[^1], StringComparer.Ordinal)))
            .ToList();
        var differing = nodes.SelectMany(static one => one.Values.Keys).Distinct(StringComparer.Ordinal)
            .Select(name => (Name: name, Values: nodes.ToLookup(
                one => one.Values.GetValueOrDefault(name, "missing"), static one => one.Node, StringComparer.Ordinal)))
            .Where(static one => one.Values.Count > 1);
        return string.Join("; ", differing.Select(static one => $"{one.Name} is "
            + string.Join(" and ", one.Values.Select(static same => $"{same.Key} on {string.Join(", ", same)}"))));
    }

    private static string Time(TimeSpan time) => time.Ticks % TimeSpan.TicksPerSecond == 0
        ? (time.Ticks / TimeSpan.TicksPerSecond).ToString(CultureInfo.InvariantCulture)
        : string.Create(CultureInfo.InvariantCulture, $"{time.TotalMilliseconds}ms");
}
