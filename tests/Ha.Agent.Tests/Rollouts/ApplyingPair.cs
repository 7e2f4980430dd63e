using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using Ha.Agent.Administration.Appliance;
using Ha.Agent.LoadBalancing.Appliance;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Features;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Rollouts;

/// <summary>
/// Two nodes with real rollouts, stores and steps of <c>apply</c>. A fake engine tries and adopts configurations.
/// </summary>
internal sealed class ApplyingPair : IDisposable
{
    public const string Rest = "users";

    private static readonly string[] Sets = [FakeService.Set, "a", "b"];

    private readonly string _root = Directory.CreateTempSubdirectory("ha-apply-").FullName;
    private readonly ConcurrentDictionary<string, Host> _hosts = new();
    private readonly ConcurrentQueue<string> _warnings = new();
    private readonly ConcurrentDictionary<string, CommandSnapshot> _operations = new();
    private readonly ConcurrentDictionary<long, ConfigurationTried> _tried = new();
    private readonly Lock _engine = new();
    private volatile ViewSnapshot _view = new("0", "s1", []);
    private long _numbers;

    /// <summary>Begins with the text <c>old</c> in the configuration and in three sets.</summary>
    public ApplyingPair()
    {
        foreach (var node in (string[])["s1", "s2"]) _hosts[node] = new(node);
        foreach (var host in _hosts.Values) Boot(host);
        Join("s1", "s2");
        Apply("s1", "old", rest: null);
    }

    public bool HasQuorum { get; set; } = true;

    public Host this[string node] => _hosts[node];

    /// <param name="last">The text of the last set, if it differs.</param>
    public BegunApply Apply(string node, string text, string? last = null, string? rest = Rest)
    {
        var host = this[node];
        var changes = Sets.Select(set => Writing(host, set, set == Sets[^1] ? last ?? text : text)).ToList();
        // The second document prunes a file.
        var other = text == "old" ? host.Service.Store(FakeService.Other, text) : null;
        changes[0] = changes[0] with
        {
            Edits = changes[0].Edits.Add(new(FakeService.Other, other, other is null ? HashOf("old") : null)),
        };
        var (present, call) = (host.History.Current!.Document, CallOf(host, new() { Rest = rest }));
        var next = Naming(text) with { Version = present.Version };
        var plan = new AppliancePlan(present, next, changes, new([], [], []));
        return host.Turns.Begin(BegunChange.Of(plan, call, new(), host.Sets), call).Begun;
    }

    public void Put(string node, string set, string text) =>
        this[node].Steps.Run(Writing(this[node], set, text), CancellationToken.None);

    /// <summary>Does what ha-api does; null if the node has nothing to end.</summary>
    public ControlReply? Resume(string node)
    {
        var (host, reply) = (this[node], (ControlReply?)null);
        Wait.Until(() => host.Sets.Plans.IsShared && (host.Turns.Due is null
            || (reply = host.Turns.Resume(CallOf(host, new() { Resume = true }))).Begun is not null), "an outcome", 60);
        if (reply is { Begun: { } begun, Rejection: null }) host.Turns.End(begun.Id, CancellationToken.None);
        return reply;
    }

    /// <summary>The text of the configuration, and of each set on disk.</summary>
    public string[] TextsOf(string node) =>
    [
        this[node].History.Current!.Document.Resources[1].Id,
        .. Sets.Select(set => this[node].Service.Files.GetValueOrDefault(PathOf(set), "")),
    ];

    public void Boot(Host host)
    {
        host.Sets?.Dispose();
        (host.Power, host.StepsUntilLoss) = (new(), int.MaxValue);
        var directory = Path.Join(_root, host.Name);
        host.Sets = new(new(host.Name, directory, CanEncrypt: true),
            host.Blobs = new(Path.Join(directory, StoreDisk.Blobs)), host.Service, () => host.History.Current,
            input => Post(host, input), _warnings.Enqueue);
        host.Sets.Start(new(static (_, _) => new([], []), static _ => []));
        host.Steps = new(host.Sets, call => Submit(host, call), static _ => throw new NotSupportedException(),
            () => SnapshotOf(host), () => host.History);
    }

    public void Join(params ImmutableArray<string> members)
    {
        _view = new($"{Interlocked.Increment(ref _numbers)}", members[0], members) { HasQuorum = HasQuorum };
        lock (_engine)
        {
            var newest = members.Select(node => this[node].History).MaxBy(static one => one.Current!.Version)!;
            foreach (var node in members) Observe(this[node], newest);
        }

        Wait.Until(() => members.All(node => this[node].Sets.Overview is { IsCatchingUp: false } overview
            && overview.Cluster.View == _view.Id) && this[members[0]].Sets.IsLeader == HasQuorum, "the view", 60);
    }

    public void Dispose()
    {
        foreach (var host in _hosts.Values) host.Sets.Dispose();
        Directory.Delete(_root, recursive: true);
        Assert.Empty(_warnings);
    }

    private static string HashOf(string text) => BlobStore.HashOf(Encoding.UTF8.GetBytes(text));

    private static string PathOf(string set) => $"/etc/{set}/main.cfg";

    private static ControlCall CallOf(Host host, ApplianceRequest request) =>
        new(new(ControlMethod.Appliance) { Appliance = request, Actor = "anna" }, "ha", host.Power.Token);

    private static FileChange Writing(Host host, string set, string text) =>
        new(set, "anna", "", [new(PathOf(set), host.Service.Store(PathOf(set), text))])
        {
            Definition = host.Sets.Committed(set) is null ? new() { Directories = [$"/etc/{set}"] } : null,
        };

    private static ConfigurationDocument Naming(string text) => ConfigurationText.Read(Encoding.UTF8.GetBytes($$"""
        { "version": { "epoch": 1, "update": 0 },
          "resources": [{ "id": "lb", "type": "builtin:haproxy" }, { "id": "{{text}}", "type": "lsb:x" }] }
        """));

    // The coordinator holds the virtual IP, which a node that returns has lost.
    private ClusterSnapshot SnapshotOf(Host host) => ExampleCluster.Pair() with
    {
        Node = host.Name, View = _view, ConfigurationVersion = $"{host.History.Current!.Version}",
        Operations = [.. _operations.Values],
        Groups = [.. ExampleCluster.Pair().Groups.Select(group => group with { ActiveOn = [_view.Coordinator] })],
    };

    private void Observe(Host host, ConfigurationHistory history)
    {
        host.History = history;
        host.Sets.Observe(SnapshotOf(host));
    }

    private bool Post(Host host, ClusterInput input)
    {
        if (input is ConfigurationTried tried) _tried[tried.Number] = tried;
        if (input is SendSideMessage message && _view.Members.Length == 2
            && host.Survives(isStep: message.Text.StartsWith("{\"notices\"", StringComparison.Ordinal)))
            this[message.Peer!].Sets.Receive(new SideMessageReceived(host.Name, message.Topic, message.Text));
        return true;
    }

    private Task<ControlReply> Submit(Host host, ControlCall call)
    {
        var command = call.Request.Command!;
        if (!host.Survives(isStep: true)) throw new OperationCanceledException();
        if (command.ExpectedVersion != $"{host.History.Current!.Version}")
            return Task.FromResult(call.Refuse(new(RejectionCode.VersionConflict, "outdated")));

        var (view, operation) = (_view, _operations[command.Id] = new()
        {
            Id = command.Id, Kind = command.Kind, Title = "", State = CommandState.Queued, Actor = "", Reason = "",
            RequestedAt = default, Detail = "", Steps = [],
        });
        new Thread(() =>
        {
            lock (_engine)
            {
                var state = Adopts(view, command) ? CommandState.Succeeded : CommandState.Failed;
                _operations[command.Id] = operation with { State = state, FinishedAt = DateTimeOffset.UnixEpoch };
            }
        }).Start();
        return Task.FromResult(call.Reply with { Answer = new(command.Id, null) });
    }

    private bool Adopts(ViewSnapshot view, OperatorCommand command)
    {
        var (leader, number) = (this[view.Coordinator], Interlocked.Increment(ref _numbers));
        var proposed = leader.History.Next(ConfigurationText.Read(command.Document!.Value.Span));
        leader.Sets.Try(new TryConfiguration
        {
            Number = number, Command = command, Active = leader.History.Current!.Document, Proposed = proposed,
        });
        while (!_tried.ContainsKey(number) && ReferenceEquals(view, _view)) Thread.Sleep(2);
        var isAdopted = ReferenceEquals(view, _view) && _tried[number].Rollout is { Errors.IsEmpty: true }
            && leader.Survives(isStep: true);
        if (isAdopted) Observe(leader, leader.History.Adopt(proposed, "anna", default, ""));
        leader.Sets.Try(new EndTrial(isAdopted));
        if (!isAdopted || !leader.Survives(isStep: true)) return false;

        foreach (var node in view.Members) Observe(this[node], leader.History);
        return true;
    }

    internal sealed class Host
    {
        private readonly Lock _lock = new();

        public Host(string name) =>
            (Name, Service) = (name, new(name, hash => Blobs.Read(hash), content => Blobs.Add(content)));

        public string Name { get; }

        public FakeService Service { get; }

        public BlobStore Blobs { get; set; } = null!;

        public FileSets Sets { get; set; } = null!;

        public ChangeSteps Steps { get; set; } = null!;

        public ChangeTurns Turns => new(Steps);

        public CancellationTokenSource Power { get; set; } = null!;

        public ConfigurationHistory History { get; set; } =
            ConfigurationHistory.Empty.Adopt(Naming("first"), "anna", default, "");

        /// <summary>A step is each new state that it tells its peer, and each part of an adoption.</summary>
        public int StepsUntilLoss { get; set; }

        public bool Survives(bool isStep)
        {
            lock (_lock)
            {
                if (isStep && StepsUntilLoss-- == 0) Power.Cancel();
                return !Power.IsCancellationRequested;
            }
        }
    }
}
