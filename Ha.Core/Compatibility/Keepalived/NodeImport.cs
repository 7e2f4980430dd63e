using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;
using Ha.Core.Policy.Rules;

namespace Ha.Core.Compatibility.Keepalived;

/// <summary>
/// Converts the files of one node. Each instance or sync group becomes a group, its priority a location score, and each
/// weight a location rule on the attribute of a health check. Everything that can differ between nodes names this one.
/// </summary>
internal sealed class NodeImport
{
    private const int MaxDifferences = 3;

    private static readonly (string Keyword, NodeRole? Role)[] Notifications =
    [
        ("notify_master", NodeRole.Active), ("notify_backup", NodeRole.Standby), ("notify_fault", NodeRole.Fault),
        ("notify_stop", NodeRole.Stop), ("notify", null),
    ];

    private readonly string node;
    private readonly Statement root;
    private readonly Statement globals;
    private readonly ScriptImport scripts;
    private readonly TrackImport tracks;
    private readonly UniqueIds ids = new();
    private readonly MacvlanNames macvlans = new();
    private readonly List<ConfiguredResource> resources = [];
    private readonly List<ConfiguredGroup> groups = [];
    private readonly List<ConfiguredLocation> locations = [];
    private readonly List<RoleHook> hooks = [];
    private readonly List<VrrpInstance> routers = [];
    private readonly HashSet<string> addresses = [];
    private readonly HashSet<string> weighed = [];

    public NodeImport(string node, Statement root, KeepalivedHost host, ImportReport report)
    {
        (this.node, this.root) = (node, root);
        var sections = root.All("global_defs");
        globals = sections.FirstOrDefault() ?? new(root.File, 0, ["global_defs"], report);
        foreach (var section in sections.Select(static s => s.Translated("see its lines")).Where(s => s != globals))
        {
            globals.Children.AddRange(section.Children);
            section.Children.Clear();
        }

        scripts = new(host, globals);
        tracks = new(root, scripts);
        Instances = [.. root.All("vrrp_instance").Select(block => new InstanceImport(block, globals))];
    }

    public List<InstanceImport> Instances { get; }

    /// <summary>After <see cref="ToDocument"/>: the rules of each group.</summary>
    public Dictionary<string, PriorityRules> Rules { get; } = [];

    /// <summary>Omits null and empty values.</summary>
    public static ImmutableSortedDictionary<string, string> Parameters(params (string Name, string? Value)[] values) =>
        SortedText.Empty.AddRange(values.Where(static pair => !string.IsNullOrEmpty(pair.Value))
            .Select(static pair => KeyValuePair.Create(pair.Name, pair.Value!)));

    /// <param name="assumed">What to add to each instance that has another node's priority.</param>
    public ConfigurationDocument ToDocument(Dictionary<string, int> assumed)
    {
        var services = new VirtualServerImport(root, scripts, tracks).Read(node);
        var single = Instances.ToList();
        foreach (var sync in root.All("vrrp_sync_group"))
        {
            if (TakeMembers(sync, single) is [_, ..] members) AddGroup(sync, members, assumed);
            else sync.Invalid("its block 'group' lists no instance");
        }

        foreach (var instance in single) AddGroup(null, [instance], assumed);
        // A drain sees only sockets, and IPVS forwards connections without one.
        var balanced = services.Select(static service => service.Address).ToHashSet();
        return new()
        {
            Resources = [.. resources.Select(resource =>
                resource.Parameters.TryGetValue(VipParameters.Address, out var address)
                    && balanced.Overlaps([address, null])
                    ? resource with { Parameters = resource.Parameters.Add(VirtualIpNumbers.Drain.Name, "0") }
                        : resource)],
            Groups = [.. groups], Locations = [.. locations], RoleHooks = [.. hooks], VirtualServers = services,
            Checks = [.. tracks.Finish().Where(check => weighed.Contains(check.Id))
                .Select(check => check with { Nodes = [node] })],
            Vrrp = routers.Count == 0 ? null : new() { Instances = [.. routers] },
        };
    }

    /// <summary>Null without an instance.</summary>
    public MigrationTimers? ReadTimers()
    {
        var line = globals.Take("vrrp_startup_delay", "initdead");
        if (Instances.Count == 0) return null;
        var timers = new MigrationTimers(Instances.Max(static one => one.Interval), line?.Seconds(0, 1000) ?? default);
        if (line is null) return timers;
        line.Default($"a starting node waits for initdead, which setup sets to {timers.Initdead.TotalSeconds} s");
        if (timers.Initdead > (timers with { StartupDelay = default }).Initdead)
        {
            line.Warn(ImportWarningKind.Approximated, $"ha.cf needs `initdead {timers.Initdead.TotalSeconds}`, which "
                + "only `setup --from-keepalived` writes for you");
        }

        return timers;
    }

    public KeepalivedMail? ReadMail()
    {
        const string target = "a mail receiver; setup creates it, or add it on the dashboard's Alerts page";
        var switches = Descendants(root).Where(static line => line.Keyword is "smtp_alert" or "smtp_alert_vrrp"
            or "smtp_alert_checker").Select(static line => line.Translated(target)).ToList();
        var (from, server) = (globals.Take("notification_email_from", target), globals.Take("smtp_server", target));
        var to = globals.Items("notification_email", target).ConvertAll(static line => line.Translated(target));
        // Alerts about real servers are on by default.
        if (server?.Value is { } name && to.Count > 0
            && (switches.Exists(static line => line.IsOn)
                || (switches.Count == 0 && root.All("virtual_server").Count > 0)))
        {
            var port = Statement.ParseNumber(server.Tokens.ElementAtOrDefault(2)) ?? 25;
            if (Texts.IsMadeOf(name, ".-_") && name.Length > 0 && port is > 0 and <= ushort.MaxValue)
                return new([.. to.SelectMany(static line => line.Tokens).Distinct()], from?.Value, name, port);
            server.NotSupported("only a name or an IPv4 address; set the mail server on the dashboard's Alerts page");
            return null;
        }

        foreach (var line in switches.Concat(to).Concat(globals.All("notification_email")).Concat([from, server]))
            line?.Default("keepalived sends no mail unless smtp_alert, smtp_server and a recipient are all set");
        return null;
    }

    private static IEnumerable<Statement> Descendants(Statement block) =>
        block.Children.SelectMany(static child => Descendants(child).Prepend(child));

    private static List<InstanceImport> TakeMembers(Statement sync, List<InstanceImport> free)
    {
        List<InstanceImport> members = [];
        foreach (var line in sync.Items("group", "the members"))
        {
            var named = free.FindAll(instance => line.Tokens.Contains(instance.Name));
            if (named.Count == 0) line.Invalid("no such instance exists, or it is in another sync group");
            else line.Translated("a part of the group");
            members.AddRange(named);
            free.RemoveAll(named.Contains);
        }

        return members;
    }

    private void AddGroup(Statement? sync, List<InstanceImport> members, Dictionary<string, int> assumed)
    {
        var (first, header) = (members[0], sync ?? members[0].Block);
        var id = ids.Next(header.Value ?? "");
        foreach (var block in members.Select(static member => member.Block).Append(header))
            block.Translated($"group {id}");
        groups.Add(new()
        {
            Id = id, Members = AddResources(id, members),
            // keepalived preempts only after it has ignored three advertisements.
            Meta = new()
            {
                FailbackDelay = members.Max(static member => (3 * member.Interval) + (member.PreemptDelay ?? default)),
                MultipleActive = MultipleActivePolicy.StopUnexpected,
            },
        });
        var bonus = AddRules(id, first, EffectiveTracks(sync, members)) - first.Priority
            + assumed.GetValueOrDefault(first.Name);
        locations.Add(new()
        {
            Id = ids.Next($"{id}-on-{node}"), Resource = id, Node = node, Score = first.Priority + bonus,
            Preempt = members.TrueForAll(static member => member.Preempts) ? null : false,
        });
        foreach (var member in members)
        {
            if (member.ToRouter(ids.Next($"{member.Name}-{node}"), node, id, member.Priority + bonus) is { } router
                && assumed.Count == 0)
                routers.Add(router);
            AddHooks(member.Block, id);
        }

        if (sync is not null) AddHooks(sync, id);
    }

    private ImmutableArray<string> AddResources(string group, List<InstanceImport> members)
    {
        var before = resources.Count;
        foreach (var (line, parameters) in members.SelectMany(member => member.Addresses(macvlans)))
        {
            var address = parameters[VipParameters.Address];
            var scope = address.StartsWith("fe80:", StringComparison.Ordinal)
                ? parameters.GetValueOrDefault(VipParameters.Interface) : null;
            if (addresses.Add($"{address}%{scope}")) Add(line, $"vip-{address}", VipParameters.Type, parameters);
            else line.NotSupported("an earlier line has this address; give each virtual IP to one instance");
        }

        foreach (var (line, parameters) in members.SelectMany(static member => member.Routes()))
            Add(line, $"route-{parameters["destination"]}", "ocf:heartbeat:Route", parameters);
        if (resources.Count == before)
        {
            var isTemplate = members[0].Block.All("virtual_ipaddress").SelectMany(static list => list.Children)
                .Any(static line => IpText.Canonical(line.Keyword.Split('/')[0]) is null);
            members[0].Block.Warn(isTemplate ? ImportWarningKind.Error : ImportWarningKind.Approximated,
                $"{group} has no valid virtual IP, so it only elects the node that runs its notify scripts");
            Add(null, $"{group}-role", "ocf:heartbeat:Dummy", SortedText.Empty);
        }

        return [.. resources.Skip(before).Select(static resource => resource.Id)];

        void Add(Statement? line, string name, string type, ImmutableSortedDictionary<string, string> parameters)
        {
            resources.Add(new() { Id = ids.Next(name), Type = type, Parameters = parameters });
            line?.Translated($"resource {resources[^1].Id} ({type})");
        }
    }

    private List<Track> EffectiveTracks(Statement? sync, List<InstanceImport> members)
    {
        var option = sync?.Take("sync_group_tracking_weight", "the members' weights count", "global_tracking");
        var allowsWeights = option is not null || members.Count == 1;
        var own = members.SelectMany(member => tracks.Read(member.Block)).ToList();
        var all = (sync is null ? [] : tracks.Read(sync)).Concat(own).ToList();
        var ignored =
            (members[0].Priority == 255 ? all : allowsWeights ? [] : own).FindAll(static track => track.Weight != 0);
        foreach (var track in ignored)
        {
            track.Line.Default("keepalived ignores it");
            track.Line.Warn(ImportWarningKind.Ineffective,
                $"{track.Check} never runs or causes a failover: keepalived ignores a weighted check at priority 255 "
                + "and in a member of a sync group. Remove its weight to use it");
        }

        return [.. all.Except(ignored), .. members.Where(static member => member.UnwatchedInterface is not null)
            .Select(member => tracks.OfInterface(member.InterfaceLine!, member.UnwatchedInterface!))];
    }

    /// <summary>
    /// Adds every bonus to the node's score in advance, and takes it away again by a rule. A check without a result
    /// then costs nothing, so a restart of the agent moves no group.
    /// </summary>
    /// <returns>The node's score.</returns>
    private int AddRules(string group, InstanceImport first, List<Track> all)
    {
        // A ban outranks a weight of the same check.
        var distinct = all.GroupBy(static track => track.Check)
            .Select(static same => same.FirstOrDefault(static track => track.Weight == 0) ?? same.First()).ToList();
        var rules = Rules[group] = new PriorityRules(first.Priority, distinct);
        foreach (var track in all)
        {
            if (track.Weight == 0) track.Line.Translated($"{track.Check} can ban the node");
            else if (rules.CostOf(track) is > 0 and var cost)
                track.Line.Translated($"{track.Check} can cost the node {cost} points");
            else track.Line.Default("the priority stays at its limit of 254 while only this check fails");
        }

        foreach (var track in distinct.Where(track => track.Weight == 0 || rules.CostOf(track) > 0))
        {
            weighed.Add(track.Check);
            locations.Add(new()
            {
                Id = ids.Next($"{group}-tracks-{track.Check}"), Resource = group,
                Rule = new() { Attribute = $"track-{track.Check}", Value = track.IsReversed ? "1" : "0" },
                Score = track.Weight == 0 ? -Score.Infinity : -rules.CostOf(track),
            });
        }

        foreach (var (failed, priority, score) in rules.Differences().Take(MaxDifferences))
        {
            var checks = string.Join(" and ", failed);
            first.Block.Warn(ImportWarningKind.Approximated, $"if {checks} count against {node}, keepalived gives it "
                + $"the priority {priority}, but the cluster {Math.Max(1, score)}. Lower the priorities until their "
                + "sums with all weights stay below 255");
        }

        var penalty = rules.TotalCost;
        // A negative score would ban the node, while keepalived's priority stops at 1.
        if (penalty >= rules.Score)
        {
            locations.Add(new()
            {
                Id = ids.Next($"{group}-offset-of-{node}"), Resource = group, Score = penalty,
                Rule = new() { Attribute = "#uname", Comparison = Comparison.Defined },
            });
        }

        return rules.Score;
    }

    private void AddHooks(Statement block, string group)
    {
        foreach (var (keyword, role) in Notifications)
        {
            var lines = block.All(keyword);
            foreach (var extra in lines.Skip(1)) extra.Invalid("keepalived runs only the first one of a block");
            if (lines is not [var line, ..]
                || scripts.Notification(line.Translated("a role hook")) is not var (command, user))
                continue;
            hooks.Add(new()
            {
                Id = ids.Next($"{block.Value}-{keyword}"), Group = group, On = role, Command = command, User = user,
                Name = role is null && block.Value is { Length: > 0 } ? block.Value : null, Nodes = [node],
                SyncGroup = role is null && block.Keyword == "vrrp_sync_group" ? true : null,
            });
        }
    }
}
