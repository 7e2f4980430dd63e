using Ha.Core.Configuration.Reading;

namespace Ha.Core.Compatibility.Keepalived;

/// <summary>One use of a health check by a group.</summary>
internal sealed record Track(Statement Line, string Check, int Weight, bool IsReversed)
    : CheckWeight(Check, Weight, IsReversed);

/// <summary>Converts tracked scripts, processes, files and interfaces into health checks.</summary>
internal sealed class TrackImport
{
    private const int MaxWeight = 253;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan OneSecond = TimeSpan.FromSeconds(1);

    private readonly Statement root;
    private readonly Dictionary<(string List, string Name), Definition> definitions = [];
    private readonly OrderedDictionary<string, ConfiguredCheck> used = new(StringComparer.Ordinal);
    private readonly UniqueIds ids = new();

    public TrackImport(Statement root, ScriptImport scripts)
    {
        this.root = root;
        foreach (var block in root.All("vrrp_script")) Define("track_script", block, Script(block, scripts), 0);
        foreach (var block in root.All("vrrp_track_process")) Define("track_process", block, Process(block), 0);
        foreach (var block in root.All("track_file", "vrrp_track_file")) Define("track_file", block, File(block), 1);
    }

    /// <summary>The parameters of a tracked file, for a real server's check.</summary>
    public ImmutableSortedDictionary<string, string>? FindFile(string name)
    {
        if (!definitions.TryGetValue(("track_file", name), out var definition)) return null;
        definition.IsReferenced = true;
        return definition.Check.Parameters;
    }

    /// <summary>The effective entries of the track lists of an instance or a sync group.</summary>
    public IEnumerable<Track> Read(Statement owner) =>
        from list in (string[])["track_script", "track_process", "track_file", "track_interface"]
        from line in owner.Items(list, "location rules")
        let track = Resolve(list, line, owner)
        where track is not null
        select track;

    /// <summary>The carrier of an instance's own interface, whose loss puts keepalived into FAULT.</summary>
    public Track OfInterface(Statement line, string name) =>
        new(line, Use(DefineLink(name, line)), 0, IsReversed: false);

    /// <summary>The checks in use. keepalived does not run the others, and they may have side effects.</summary>
    public IEnumerable<ConfiguredCheck> Finish()
    {
        foreach (var ((list, name), unused) in definitions.Where(static entry => !entry.Value.IsReferenced))
        {
            foreach (var line in unused.Block.Children.Append(unused.Block))
                line.Default("nothing tracks it, so it never runs");
            unused.Block.Warn(ImportWarningKind.NotTracked, $"nothing tracks {name}, so it never runs or causes a "
                + $"failover. To use it, add it to {list} of an instance below it");
        }

        return used.Values;
    }

    private static ConfiguredCheck Polled(CheckKind kind, params (string, string?)[] parameters) => new()
    {
        Id = "", Type = kind, Parameters = NodeImport.Parameters(parameters), Interval = PollInterval, Rise = 1,
        Fall = 1,
    };

    private static ConfiguredCheck? Script(Statement block, ScriptImport scripts)
    {
        if (scripts.Check(block, "script") is not { } parameters) return null;
        var interval = block.Take("interval", "interval")?.Seconds(0.2, 86_400) ?? OneSecond;
        var timeout = block.Take("timeout", "timeout")?.Seconds(0.05, 600);
        var check = new ConfiguredCheck
        {
            Id = "", Type = CheckKind.Exec, Parameters = parameters, Interval = interval,
            Timeout = timeout ?? TimeSpan.FromSeconds(Math.Min(interval.TotalSeconds, 600)),
            Rise = block.Take("rise", "rise")?.Number(1, 100) ?? 1, Fall = block.Take("fall", "fall")?.Number(1, 100)
            ?? 1,
        };
        foreach (var line in block.All("init_fail"))
            line.Default("a node takes no group before its checks have results");
        var tokens = CommandSyntax.Split(parameters[CheckParameters.Command]);
        if ((tokens[0].Split('/')[^1], tokens) is not (("killall", [_, "-0", _]) or ("pidof", [_, _]))
            || !Texts.IsMadeOf(tokens[^1], "_-")) return check;
        block.Take("script", "a check of type process, which starts no program");
        return check with
        {
            Type = CheckKind.Process, Parameters = NodeImport.Parameters((CheckParameters.Name, tokens[^1])),
        };
    }

    private static ConfiguredCheck? Process(Statement block)
    {
        var line = block.Take("process", "a check of type process");
        if (line?.Text() is not { } name) return null;
        var (isFull, match) = (block.Take("full_command", "the parameter command"),
            block.Take("param_match", "the parameter match"));
        (string, string?)[] process = isFull is null && match is null && line.Tokens.Length == 2
            ? [(CheckParameters.Name, name.Split('/')[^1])]
            :
            [
                (CheckParameters.Command, CommandSyntax.Join([.. line.Tokens[1..]])),
                (CheckParameters.Match, match is { Value: not null }
                    ? match.Choice(CheckParameters.Partial, CheckParameters.Initial)
                    : match is null && line.Tokens.Length == 2 ? CheckParameters.Partial : null),
            ];
        var min = block.Take("quorum", "the parameter least")?.Number(1, 1000);
        var delay = block.Take("delay", "rise and fall")?.Seconds(0, 49);
        int Probes(string keyword, string target) =>
            1 + (int)Math.Ceiling((block.Take(keyword, target)?.Seconds(0, 49) ?? delay ?? default) / PollInterval);
        return Polled(CheckKind.Process, [.. process, (CheckParameters.MinProcesses, $"{min}")])
            with { Rise = Probes("fork_delay", "rise"), Fall = Probes("terminate_delay", "fall") };
    }

    private static ConfiguredCheck? File(Statement block)
    {
        foreach (var line in block.All("init_file"))
        {
            if (line.Tokens is [_] or [_, "0"]) line.Default("a missing file counts as 0");
            else line.NotSupported("write the file at boot, for example with tmpfiles.d");
        }

        return block.Take("file", "a check of type file")?.Text() is { } path
            ? Polled(CheckKind.File, (CheckParameters.Path, path), (CheckParameters.State, CheckParameters.Zero))
                : null;
    }

    // A check is healthy or not, but keepalived multiplies the weight by the number in the file.
    private static Track OfFile(Track track)
    {
        var weight = track.IsReversed ? -track.Weight : track.Weight;
        if (weight == 0) return track;
        if (weight < -MaxWeight) return track with { Weight = 0, IsReversed = false };
        track.Line.Warn(ImportWarningKind.Approximated, "any number other than 0 in the file "
            + (weight == 1 ? "gives the node the lowest priority" : "counts as 1"));
        return track with { Weight = weight == 1 ? -MaxWeight : -Math.Abs(weight), IsReversed = weight > 1 };
    }

    private void Define(string list, Statement block, ConfiguredCheck? check, int defaultWeight)
    {
        if (check is null || block.Value is not { } name || definitions.ContainsKey((list, name)))
        {
            if (check is not null || list != "track_script")
                block.Invalid("an earlier block has its name, or it lacks a name or a target");
            return;
        }

        var weight = block.Take("weight", "the score of a location rule");
        check = check with { Id = ids.Next(name) };
        definitions[(list, name)] = new(block.Translated($"health check {check.Id}"), check,
            weight?.Number(-254, 254) ?? defaultWeight, weight?.Tokens.Contains("reverse") == true);
    }

    private Definition DefineLink(string name, Statement line) =>
        definitions.GetValueOrDefault(("track_interface", name)) ?? (definitions[("track_interface", name)] = new(line,
            Polled(CheckKind.Interface, (CheckParameters.Name, name)) with { Id = ids.Next($"link-{name}") }, 0,
            IsReversed: false));

    private string Use(Definition definition)
    {
        var id = definition.Check.Id;
        definition.IsReferenced = true;
        used[id] = definition.Check with { HoldDown = TimeSpan.Zero, Effect = new() { Attribute = $"track-{id}" } };
        return id;
    }

    private Track? Resolve(string list, Statement line, Statement owner)
    {
        var key = (list, line.Keyword);
        if (list == "track_interface" && VipChecks.IsInterface(line.Keyword)) DefineLink(line.Keyword, line);
        if (!definitions.TryGetValue(key, out var definition)
            || root.Children.IndexOf(definition.Block) > root.Children.IndexOf(owner))
        {
            line.Invalid("it has no valid definition above this block, so keepalived does not track it either");
            return null;
        }

        var id = Use(definition);
        var weight = Statement.ParseNumber(line.After("weight") ?? line.Value) ?? definition.Weight;
        var track = new Track(line, id, Math.Clamp(weight, -254, 254),
            line.Tokens.Contains("reverse") || (definition.IsReversed && !line.Tokens.Contains("noreverse")));
        return list == "track_file" ? OfFile(track) : track;
    }

    private sealed record Definition(Statement Block, ConfiguredCheck Check, int Weight, bool IsReversed)
    {
        public bool IsReferenced { get; set; }
    }
}
