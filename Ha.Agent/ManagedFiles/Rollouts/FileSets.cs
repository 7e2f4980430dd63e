using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The node of a <see cref="FileSets"/>, and whether its cluster key can encrypt.</summary>
internal sealed record FileSetsOptions(string Node, string StateDirectory, bool CanEncrypt);

/// <summary>
/// The managed files of the cluster, for the rest of the agent. Thread-safe; only a dry run waits for its rollout.
/// </summary>
internal sealed class FileSets : IDisposable
{
    /// <summary>The limit of sets that users define.</summary>
    public const int MaxSets = 32;

    private const int MaxInbox = 256;
    private const int MaxReasonLength = 500;
    private static readonly TimeSpan QueryLimit = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan CheckLimit = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan CheckPollInterval = TimeSpan.FromMilliseconds(20);

    private readonly FileSetsOptions _options;
    private readonly Func<ConfigurationRecord?> _configuration;
    private readonly Action<string> _warn;
    private readonly RolloutContext _context;
    private readonly RolloutNode _node;
    private readonly RolloutThreads _threads = new();
    private readonly Inbox<SideMessageReceived> _inbox = new();
    private volatile ClusterSnapshot? _snapshot;
    private GeneratedFiles? _generated;
    private int _inboxCount;

    /// <param name="local">This node's disk and services.</param>
    /// <param name="post">Passes events and messages to the engine.</param>
    public FileSets(FileSetsOptions options, BlobStore blobs, ILocalFiles local,
        Func<ConfigurationRecord?> configuration, Func<ClusterInput, bool> post, Action<string> warn)
    {
        (_options, Blobs, _configuration, _warn) = (options, blobs, configuration, warn);
        var effects = new RolloutEffects(Send, _threads.Schedule, input => post(input),
            (document, content) => Generated.Generate(document, content), sides => Generated.MergeCertificates(sides))
        {
            FindConfiguration = version => Generated.FindConfiguration(version),
        };
        _context = new RolloutContext(
            options.Node, NewId(), new RevisionStore(new StoreDisk(options.StateDirectory, blobs)), local, effects);
        _node = new RolloutNode(_context, warn);

        void Send(string peer, Packet packet) => post(new SendSideMessage(
            peer, PeerTopics.Files, JsonSerializer.Serialize(packet, RolloutJson.Default.Packet)));
    }

    /// <summary>Follows a commit, the end of a rollout or a change of leadership. Handlers must not block.</summary>
    public Action? Changed { get; set; }

    public string Node => _options.Node;

    public BlobStore Blobs { get; }

    public ILocalFiles Local => _context.Local;

    public RevisionStore Store => _context.Store;

    public StoreOverview Overview => _node.Overview;

    public SharedPlans Plans => _node.Plans;

    /// <summary>Whether this node leads rollouts, has the newest versions, and may change them.</summary>
    public bool IsLeader => Overview.IsLeader;

    /// <summary>The problems that this node reports.</summary>
    public IEnumerable<ServiceFinding> Findings =>
        Overview.Sets.Values.SelectMany(set => set.Findings(Node, Overview.Cluster.Coordinator == Node));

    private GeneratedFiles Generated => _generated ?? throw new InvalidOperationException("it has not been started");

    /// <summary>Recovers from a crash and reads the store. Call it before the engine starts any resource.</summary>
    public void Start(GeneratedFiles generated)
    {
        _generated = generated;
        foreach (var error in Local.Recover())
            _warn($"An interrupted installation of managed files cannot be undone: {error.Message}");
        new DefectGuard("The store of managed files cannot be read", _warn).Run(_node.Load);
        _threads.Start(Step, new DefectGuard("The replication of managed files failed", _warn));
    }

    /// <summary>Called on the loop thread.</summary>
    public void Observe(ClusterSnapshot snapshot)
    {
        var previous = _snapshot;
        _snapshot = snapshot;
        if (previous is null || !ClusterConditions.AreSame(previous, snapshot)) _threads.Wake();
    }

    /// <summary>Called on the loop thread. Drops the message if the queue is full; the peer repeats it.</summary>
    public void Receive(SideMessageReceived message)
    {
        if (Volatile.Read(ref _inboxCount) >= MaxInbox) return;
        Interlocked.Increment(ref _inboxCount);
        _inbox.Add(message);
        _threads.Wake();
    }

    /// <summary>Called on the loop thread, with the beginning and the end of a configuration's trial.</summary>
    public void Try(ClusterEffect effect)
    {
        _node.Trials.Receive(effect);
        _threads.Wake();
    }

    public void Share(PlanState plan)
    {
        Plans.Put(plan);
        _threads.Wake();
    }

    /// <summary>The committed files; null if there is no such set.</summary>
    public FileSetContent? Committed(string set) =>
        Overview[set].Content ?? Local.ImplicitSets().FirstOrDefault(unused => unused.Name == set);

    /// <summary>All sets, those of HAProxy first and with the directories that it uses at present.</summary>
    public ImmutableArray<FileSetContent> All() =>
    [
        .. Local.ImplicitSets().Select(set => set with { Files = Overview[set.Name].Content?.Files ?? [] })
            .UnionBy(Overview.Sets.Values.Select(static set => set.Content).OfType<FileSetContent>()
                .OrderBy(static set => set.Name, StringComparer.Ordinal), static set => set.Name),
    ];

    /// <summary>Why no change can be submitted at the moment; null if one can.</summary>
    public ChangeRejection? Unavailable()
    {
        var cause = ClusterConditions.FindObstacle(_snapshot, _options.CanEncrypt)
            ?? (Overview.IsCatchingUp ? "this node is still fetching the managed files; retry in a moment" : null);
        return cause is null ? null : new() { Kind = ChangeRejectionKind.Unavailable, Detail = cause };
    }

    public ChangeResult Submit(FileChange change)
    {
        if (Unavailable() is { } unavailable) return unavailable;
        var content = Committed(change.Set);
        var definition = (change.Checked ?? change).Definition;
        if (content is null && definition is null)
            return Reject(ChangeRejectionKind.NotFound, $"file set {change.Set} does not exist");
        if (content is null && Overview.Sets.Values.Count(static set => set.Content?.Files.Length > 0) >= MaxSets)
            return Reject(ChangeRejectionKind.TooLarge, $"the limit of {MaxSets} file sets is reached; remove one");
        content ??= new FileSetContent(change.Set, definition!, []);
        if (FileEdits.FindOutdated(content, change.Edits) is { } path)
            return Reject(ChangeRejectionKind.Outdated, $"{path}: {FileEdits.Outdated}");
        if (FileEdits.CheckLimits(FileEdits.Apply(content, change.Edits)) is { } excess)
            return Reject(ChangeRejectionKind.TooLarge, excess);
        try
        {
            change = Bounded(change);
            var id = change.Checked is null ? NewId() : RecentRollouts.IdOfCheck(NewId());
            var submission = new Submission(id, change.Set, Store.Add(change, RolloutJson.Default.FileChange));
            if (!_node.Recent.TrySubmit(submission, LoopClocks.Monotonic))
                return Reject(ChangeRejectionKind.Unavailable, "too many changes are queued; retry in a moment");
            _threads.Wake();
            return RecentRollouts.Queued(submission.Id, change.Set);
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            return Reject(ChangeRejectionKind.Unavailable, $"{Node} cannot store the change: {error.Message}");
        }
    }

    /// <summary>Has all members validate a change, and a standby rehearse it, as its rollout would. Blocks.</summary>
    public ImmutableArray<FileError> Check(FileChange change) =>
        Submit(new(change.Set, change.Author, "", []) { Checked = change }) switch
        {
            Rollout queued => AwaitErrors(queued),
            ChangeRejection rejection => [_context.Error(rejection.Detail)],
        };

    private ImmutableArray<FileError> AwaitErrors(Rollout queued)
    {
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < CheckLimit; Thread.Sleep(CheckPollInterval))
        {
            if (Find(queued.Id) is { State: not RolloutState.Running } ended) return ended.Errors;
        }

        return [_context.Error("the validation has timed out; retry when 'ha-agent files list' shows no rollout")];
    }

    /// <summary>Has all members validate the services of a configuration, as its trial would. Blocks.</summary>
    public ImmutableArray<FileError> Check(ConfigurationDocument active, ConfigurationDocument proposed,
        ImmutableArray<StagedFiles>? staged, bool isForced = false)
    {
        if (staged is null && !ServiceTopology.ServicesDiffer(active, proposed)) return [];

        var blob = Blobs.Add(ConfigurationText.Write(proposed));
        return [.. ConfigurationTrial.SetsOf(active, proposed)
            .SelectMany(set => Check(ChangeOf(set, staged) with { Configuration = blob, IsRehearsed = !isForced }))];
    }

    /// <summary>Stores a change, for a command that applies it together with a configuration.</summary>
    public StagedFiles Stage(FileChange change) =>
        new(change.Set, Node, Store.Add(Bounded(change), RolloutJson.Default.FileChange));

    /// <summary>The files of a set after the changes that this node has staged.</summary>
    public FileSetContent? Proposed(string set, ImmutableArray<StagedFiles>? staged) =>
        Committed(set) is { } content ? FileEdits.Apply(content, ChangeOf(set, staged).Edits) : null;

    /// <summary>A rollout of any member; null if it is unknown.</summary>
    public Rollout? Find(string id)
    {
        var sets = Overview.Sets;
        if (RecentRollouts.ConfigurationOf(id) is { } version)
        {
            return sets.Keys.FirstOrDefault(name => RecentRollouts.IdOf(name, version) == id) is { } set
                ? OfConfiguration(set, version) : null;
        }

        var known = _node.Recent.Find(id);
        if (known is { State: RolloutState.Running or RolloutState.Succeeded }) return known;
        // The files of a trial are committed before its configuration is.
        if (known is not null && RecentRollouts.IsTrial(id)) return known;
        // The history outlasts a restart, and reveals that an interrupted rollout was committed after all.
        foreach (var (name, set) in sets)
        {
            if (set.Head?.Committed(id) is { } entry)
                return new() { Id = id, Set = name, State = RolloutState.Succeeded, Version = entry.Summary.Version };
        }

        return known;
    }

    /// <summary>The rollout of the files that a configuration generates, even before it has begun.</summary>
    public Rollout OfConfiguration(string set, ConfigurationVersion version) => _node.Recent.Find(set, version);

    /// <summary>The latest rollout of a set that had anything to do.</summary>
    public Rollout? Latest(string set) => _node.Recent
        .Where(rollout => rollout.Set == set && !RecentRollouts.IsCheck(rollout.Id)
            && !(rollout.Steps.IsEmpty && rollout.Errors.IsEmpty)).LastOrDefault();

    /// <summary>Stores files from the disk of a member as blobs on this node. It blocks for some seconds.</summary>
    public ImportResult ReadDisk(
        string node, FileSetDefinition definition, ImmutableArray<string> paths, bool withLoaded)
    {
        var query = new DiskQuery(NewId(), definition, paths, withLoaded);
        if (node == Node) return DiskQueries.Read(Local, query);
        var result = _node.Queries.Begin(node, query);
        _threads.Wake();
        var isDone = result.Wait(QueryLimit);
        _node.Queries.End(query);
        return isDone ? result.Result : DiskQueries.Failed(node, "it took too long; retry, or run the command there");
    }

    public void Dispose() => _threads.Dispose();

    private static string NewId() => Guid.NewGuid().ToString("N")[16..];

    private static FileChange Bounded(FileChange change) =>
        change with { Reason = OneLine.Of(RolloutContext.Shorten(change.Reason, MaxReasonLength)) };

    private static ChangeRejection Reject(ChangeRejectionKind kind, string detail) =>
        new() { Kind = kind, Detail = detail };

    private FileChange ChangeOf(string set, ImmutableArray<StagedFiles>? staged) =>
        staged?.FirstOrDefault(files => files.Set == set) is { } found
            ? Store.Read(found.Change, RolloutJson.Default.FileChange) : new(set, Revision.ClusterAuthor, "", []);

    private MonotonicTime Step()
    {
        var packets = TakePackets();
        var cluster = _snapshot is { } snapshot
            ? ClusterConditions.Of(snapshot, _configuration(), _options.CanEncrypt) : ClusterConditions.Unknown;
        var (before, ended) = (Overview, _node.Recent.Ended);
        var next = _node.Step(LoopClocks.System.Now(), cluster, packets);
        if (ended != _node.Recent.Ended || before.IsLeader != IsLeader
            || Overview.Sets.Any(set => set.Value.Head?.Hash != before[set.Key].Head?.Hash)) Changed?.Invoke();
        return next;
    }

    private List<(string Peer, Packet Packet)> TakePackets()
    {
        var packets = new List<(string Peer, Packet Packet)>();
        while (packets.Count < MaxInbox && _inbox.TryTake(out var message))
        {
            Interlocked.Decrement(ref _inboxCount);
            if (RolloutJson.Default.Packet.ParseOrDefault(message.Text) is { Value: not null } packet)
                packets.Add((message.Peer, packet));
        }

        return packets;
    }
}
