using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Rollouts;

/// <summary>The requests of users, on two nodes with real threads, stores and serialized messages.</summary>
public sealed class FileRequestTests : IDisposable
{
    private const string Main = FakeService.Main, Other = FakeService.Other, Tickets = "/etc/lb/ticket-keys";

    private readonly string _root = Directory.CreateTempSubdirectory("ha-rollouts-").FullName;
    private readonly ConcurrentDictionary<string, FileSets> _nodes = new();
    private readonly ConcurrentQueue<string> _warnings = new();
    private int _epoch;

    public FileRequestTests()
    {
        Start("s1");
        Start("s2");
        Join("s1", "s2");
    }

    public void Dispose()
    {
        foreach (var node in _nodes.Values) node.Dispose();
        Directory.Delete(_root, recursive: true);
        Assert.Empty(_warnings);
    }

    [Fact]
    public void Mode_IsWidenedByNoChangeAndNoRollback()
    {
        int Mode(string path) => FileModes.Of(Read(FileAction.Get, path).File!);
        Change("s1", Put("public\n"));
        Change("s1", Put("-----BEGIN PRIVATE KEY-----\n"));

        Change("s1", new() { Action = FileAction.Rollback });
        Assert.Equal(FileModes.Private, Mode(Main));
        Change("s1", Put("changed\n"));
        Assert.Equal(FileModes.Private, Mode(Main));
        Change("s1", Put("password\n") with { Path = Other, IsPrivate = true });
        Assert.Equal(FileModes.Private, Mode(Other));
    }

    [Fact]
    public void DirectoryThatOthersCanWrite_IsARiskOfTheChange()
    {
        var file = new ManagedFile { Path = Path.Join(_root, "new/site.conf"), Hash = "", Size = 0 };
        var change = new FileChange("nginx", "anna", "", [new(file.Path, file)]);
        Assert.Empty(FileRequests.FindRisks(change));

        File.SetUnixFileMode(_root, File.GetUnixFileMode(_root) | UnixFileMode.OtherWrite);

        Assert.Single(FileRequests.FindRisks(change));
    }

    [Fact]
    public void PutOverAnUnmanagedFile_CanBeComparedAndRolledBack_OnAnyNode()
    {
        Disk("s1")[Main] = Disk("s2")[Main] = "old\n";
        Change("s2", Put("new\n") with { Reason = "why\nnot" });

        Assert.Equal("new\n"u8.ToArray(), Read(FileAction.Get, Main).Content);
        Assert.Equal("why not", Read(FileAction.History).History[0].Reason);
        Assert.Equal(["old", "new"], Lines(Read(FileAction.Diff)));
        Change("s1", new() { Action = FileAction.Rollback });

        Assert.Equal("old\n", Disk("s2")[Main]);
        Assert.Equal(3, Read(FileAction.List).Sets[0].Version);
    }

    [Fact]
    public void RollbackOverGeneratedFilesAlone_IsRejected_AndTheDiffNamesTheirOrigin()
    {
        Change("s1", Put("one"));
        var generated = new ManagedFile
        {
            Path = Other, Hash = _nodes["s1"].Blobs.Add("x"u8.ToArray()), Size = 1, Origin = FileOrigin.Certificates,
        };
        _nodes["s1"].Submit(new(Read(FileAction.List).Sets[0].Name, "anna", "", [new(Other, generated)]));
        Wait.Until(() => Read(FileAction.List).Sets[0].Version == 2, "the second version", 30);

        AssertRejected(ChangeRejectionKind.Invalid, new() { Action = FileAction.Rollback, Version = 1 });
        Assert.Equal(FileOrigin.Certificates, Assert.Single(Read(FileAction.Diff).Differences).Origin);
    }

    [Fact]
    public void DriftOnAPeer_IsComparedAdoptedAndOverwritten()
    {
        Disk("s2")[Main] = "one";
        Change("s1", new() { Action = FileAction.Add, Path = Main, Node = "s2" });
        Disk("s2")[Main] = "edited";

        var drift = Ask("s1", new() { Action = FileAction.Diff, Path = Main, Node = "s2" }).Files!;
        Assert.Equal(["one", "edited"], Lines(drift));
        Change("s2", new() { Action = FileAction.Adopt });
        Assert.Equal("edited", Disk("s1")[Main]);
        Disk("s2").Clear();
        Change("s1", new() { Action = FileAction.Overwrite, Path = Main });

        Assert.Equal("edited", Disk("s2")[Main]);
    }

    [Fact]
    public void SetOfAnotherService_IsDefinedByAdd_AndItsFilesStayOnDiskWhenRemoved()
    {
        const string path = "/etc/dns/hosts";
        Disk("s2")[path] = "one";
        Change("s2", new()
        {
            Action = FileAction.Add, Path = path, Set = "dns", Definition = new() { Directories = ["/etc/dns"] },
        });
        Change("s1", Put("two", path));
        Change("s1", new() { Action = FileAction.Remove, Set = "dns" });

        Assert.Equal("two", Disk("s2")[path]);
        Assert.Empty(_nodes["s2"].Committed("dns")!.Files);
    }

    [Fact]
    public void PrivateKey_IsNeitherReturnedNorCompared()
    {
        Change("s1", Put("-----BEGIN PRIVATE KEY-----\ncanary"));
        Disk("s2")[Main] = "canary";

        AssertRejected(ChangeRejectionKind.Forbidden, new() { Action = FileAction.Get, Path = Main });
        Assert.Empty(Lines(Read(FileAction.Diff)));
        Assert.Empty(Lines(Ask("s1", Put("x") with { Action = FileAction.Validate }).Files!));
        Assert.Empty(Lines(Ask("s1", new() { Action = FileAction.Diff, Path = Main, Node = "s2" }).Files!));
    }

    [Fact]
    public void BadRequests_AreRejected_AndChangeNothing()
    {
        Change("s1", Put("one"));

        AssertRejected(ChangeRejectionKind.TooLarge, Put("") with { Content = new byte[FileSet.MaxFileBytes + 1] });
        AssertRejected(ChangeRejectionKind.Outdated, Put("two") with { ExpectedHash = BlobStore.HashOf([]) });
        AssertRejected(ChangeRejectionKind.Invalid, Put("two", "relative"));
        AssertRejected(ChangeRejectionKind.Invalid, Put("two", "/elsewhere/file"));
        AssertRejected(ChangeRejectionKind.Invalid, Put("") with { Content = null });
        AssertRejected(ChangeRejectionKind.Invalid, new() { Action = FileAction.Add, Set = "..", Definition = new() });
        AssertRejected(ChangeRejectionKind.NotFound, Put("two") with { Set = "none" });
        AssertRejected(ChangeRejectionKind.NotFound, new() { Action = FileAction.Remove, Path = Other });
        AssertRejected(ChangeRejectionKind.NotFound, new() { Action = FileAction.Rollback });
        AssertRejected(ChangeRejectionKind.NotFound, new() { Action = FileAction.Rollback, Version = 7 });
        AssertRejected(ChangeRejectionKind.NotFound, new() { Action = FileAction.Adopt, Node = "s9" });
        AssertRejected(ChangeRejectionKind.NotFound, new() { Action = FileAction.Rollout, RolloutId = "none" });
        AssertRejected(ChangeRejectionKind.Conflict, new()
        {
            Action = FileAction.Add, Path = Main, Set = "second", Definition = new() { Directories = ["/etc/lb"] },
        });
        Assert.Single(Ask("s1", Put("invalid") with { Action = FileAction.Validate }).Files!.Errors);
        Assert.Single(Read(FileAction.History).History);
    }

    [Fact]
    public void Changes_NeedQuorumEncryptionAndCurrentPeers_AndNoMaintenance()
    {
        var ready = Snapshot("s1", ["s1", "s2"]);
        Assert.NotNull(ClusterConditions.FindObstacle(ready, canEncrypt: false));
        Assert.Equal("s1", Assert.Single(ClusterConditions.Of(ready, null, canEncrypt: false).Members));
        ClusterSnapshot[] blocked =
        [
            ready with { View = null }, ready with { Maintenance = true },
            ready with { View = ready.View! with { HasQuorum = false } },
            ready with { View = ready.View with { WithoutManagedFiles = ["s2"] } },
        ];

        foreach (var snapshot in blocked)
        {
            _nodes["s1"].Observe(snapshot);
            AssertRejected(ChangeRejectionKind.Unavailable, Put("one"));
        }
    }

    [Fact]
    public void ConflictingFile_IsRecoveredByThePrintedRollback_WhichKeepsTheMergedFiles()
    {
        Change("s1", new() { Action = FileAction.Rollback, Version = CauseConflict() });

        Assert.Equal(("left", "right"), (Disk("s1")[Main], Disk("s2")[Other]));
        Assert.Null(Read(FileAction.List).Sets[0].Conflict);
    }

    [Fact]
    public void ChoiceOfAConflict_IsRejectedIfItsFileHasChangedMeanwhile()
    {
        var choice = new FileRequest { Action = FileAction.Rollback, Version = CauseConflict() };
        var late = new RequestedChange(_nodes["s1"], choice, "bob").Rollback();
        Change("s1", choice);
        Change("s1", Put("newer"));

        Assert.True(_nodes["s1"].Submit(late) is ChangeRejection { Kind: ChangeRejectionKind.Outdated });
    }

    [Fact]
    public void RestoredStore_IsInstalledBeforeTheNodeJoins_WithItsHistory()
    {
        var first = Change("s1", Put("one"));
        Change("s1", Put("two"));
        foreach (var (path, content) in StoreBackup.Read(Path.Join(_root, "s1")))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Join(_root, "s3", path))!);
            File.WriteAllBytes(Path.Join(_root, "s3", path), content);
        }

        Start("s3");

        Wait.Until(() => Disk("s3").GetValueOrDefault(Main) == "two", "the files are installed", 30);
        var earlier = Ask("s3", new() { Action = FileAction.Get, Path = Main, Version = 1 });
        Assert.Equal("one"u8.ToArray(), earlier.Files!.Content);
        Assert.Equal(RolloutState.Succeeded, _nodes["s3"].Find(first)!.State);
    }

    [Theory]
    [InlineData(false, "s3", "s4")]
    [InlineData(true, "s3", "s4")]
    [InlineData(false, "s1", "s3")]
    public void Backup_HasNoTicketKeys_AndRestoredNodesAgreeOnNewOnes(bool isOfEarlierRelease, string one, string other)
    {
        byte[][] keys = [TicketKeys.NewFile(), TicketKeys.NewFile()];
        Change("s1", Put("one"));
        foreach (var version in keys) ChangeGenerated(Tickets, version, FileOrigin.Services);

        foreach (var node in new[] { one, other }.Except(["s1"]))
        {
            using var staging = new Staging();
            new FileCollector(Layout("s1"), staging).AddCluster([]);
            Assert.All(keys, key => Assert.DoesNotContain(staging.Entries, entry => !entry.Value.IsDirectory
                && File.ReadAllBytes(staging.PathOf(entry.Key)).AsSpan().IndexOf(key.AsSpan(0, 40)) >= 0));
            foreach (var key in isOfEarlierRelease ? keys : []) new StagedStore(staging).AddBlob(key);
            new TicketKeyFiles(staging).Renew(Layout(node));
            new FileInstaller(Layout(node), staging, Path.Join(_root, "previous")).Install();
            Start(node);
            Wait.Until(() => Disk(node).ContainsKey(Tickets), "the files are installed", 30);
            Assert.True(SecretFiles.IsTicketKeys(Encoding.ASCII.GetBytes(Disk(node)[Tickets])));
            Assert.All(keys, key => Assert.False(_nodes[node].Blobs.Contains(BlobStore.HashOf(key))));
        }

        Change("s1", Put("later"));
        _nodes["s2"].Dispose();
        Join(one, other);

        Wait.Until(() => Disk(one)[Tickets] == Disk(other)[Tickets] && _nodes[one].Overview[FakeService.Set]
            is { Head.History: [_, ..] history, Conflict: null } && history.Any(IsSuperseded), "the merge", 30);
        Assert.Empty(_nodes[one].Findings);
        Assert.Equal(one == "s1" ? "later" : "one", Disk(other)[Main]);

        static bool IsSuperseded(HistoryEntry entry) => entry.Kind == VersionKind.Superseded;
    }

    [Fact]
    public void DeletedCertificate_LeavesTheStoresAtOnce_AndCanBeAddedAgain()
    {
        const string Pem = "/etc/lb/certs/shop.pem";
        var key = "-----BEGIN PRIVATE KEY-----\n"u8.ToArray();
        Change("s1", Put("one"));
        ChangeGenerated(Pem, key, FileOrigin.Certificates);
        Change("s1", Put("two"));

        ChangeGenerated(Pem, null, FileOrigin.Certificates);

        Assert.DoesNotContain(StoreBackup.Read(Path.Join(_root, "s1")), file => file.Content.SequenceEqual(key));
        Wait.Until(() => _nodes.Values.All(node => !node.Blobs.Contains(BlobStore.HashOf(key))), "the erasure", 30);
        Change("s2", new() { Action = FileAction.Rollback, Version = 2 });
        Assert.Equal(("one", false), (Disk("s2")[Main], Disk("s2").ContainsKey(Pem)));
        ChangeGenerated(Pem, key, FileOrigin.Certificates);
        Assert.True(Disk("s2").ContainsKey(Pem));
    }

    [Fact]
    public void DamagedStore_IsReported_AndFetchedFromAPeer()
    {
        Change("s1", Put("one"));
        _nodes["s1"].Dispose();
        File.WriteAllText(Path.Join(_root, "s1", StoreDisk.RecordPath(RevisionStore.Heads, FakeService.Set)), "{");

        Start("s1");
        Join("s1", "s2");

        Wait.Until(() => Disk("s1").GetValueOrDefault(Main) == "one", "the files are installed", 30);
        Assert.True(_warnings.TryDequeue(out _));
    }

    private static FileRequest Put(string text, string path = Main) =>
        new() { Action = FileAction.Put, Path = path, Content = Encoding.UTF8.GetBytes(text) };

    private static IEnumerable<string> Lines(FileReply reply) =>
        Assert.Single(reply.Differences).Lines.Select(static line => line.Text);

    private BackupLayout Layout(string node) => new(
        new AgentPaths(Path.Join(_root, "etc"), Path.Join(_root, node), Path.Join(_root, "run"), null), _root);

    private void ChangeGenerated(string path, byte[]? content, FileOrigin origin)
    {
        var sets = _nodes["s1"];
        var file = content is null ? null : new ManagedFile
        {
            Path = path, Hash = sets.Blobs.Add(content), Size = content.Length, Origin = origin, IsSecret = true,
        };
        var id = sets.Submit(new(FakeService.Set, "anna", "", [new(path, file)])).OrThrow().Id;
        Wait.Until(() => sets.Find(id)!.State == RolloutState.Succeeded, "the rollout", 30);
    }

    private void Start(string node)
    {
        var blobs = new BlobStore(Path.Join(_root, node, StoreDisk.Blobs));
        _nodes[node] = new FileSets(new(node, Path.Join(_root, node), CanEncrypt: true), blobs,
            new FakeService(node, blobs.Read, content => blobs.Add(content)), static () => null, Post,
            _warnings.Enqueue);
        _nodes[node].Start(new(static (_, _) => new([], []), static _ => []));

        bool Post(ClusterInput input)
        {
            if (input is SendSideMessage { IsConfidential: true } message)
                _nodes[message.Peer!].Receive(new SideMessageReceived(node, message.Topic, message.Text));
            return true;
        }
    }

    private ClusterSnapshot Snapshot(string node, ImmutableArray<string> members) => ExampleCluster.Pair() with
    {
        Node = node, View = new($"{_epoch}.0", members[0], members) { HasQuorum = true },
    };

    private void Join(params ImmutableArray<string> members)
    {
        _epoch++;
        foreach (var node in members) _nodes[node].Observe(Snapshot(node, members));
        Wait.Until(() => members.All(node => _nodes[node].Overview.Cluster.View == $"{_epoch}.0")
            && _nodes[members[0]].IsLeader, "the nodes have joined", 30);
    }

    private long CauseConflict()
    {
        Join("s1");
        Join("s2");
        Change("s1", Put("right"));
        Change("s1", Put("right", Other));
        Change("s2", Put("left"));

        Join("s1", "s2");
        Wait.Until(() => Disk("s2")[Main] == "right"
            && _nodes["s1"].Findings.Any(static one => one.Kind == ServiceFinding.FileConflict), "the conflict", 30);
        return Read(FileAction.List).Sets[0].Conflict!.Version;
    }

    private ConcurrentDictionary<string, string> Disk(string node) => ((FakeService)_nodes[node].Local).Files;

    private ControlReply Ask(string node, FileRequest request) =>
        new FileRequests(_nodes[node]).Respond(new() { Id = 1, Method = ControlMethod.Files, Files = request }, "anna");

    private FileReply Read(FileAction action, string? path = null) =>
        Ask("s1", new() { Action = action, Path = path }).Files!;

    private void AssertRejected(ChangeRejectionKind kind, FileRequest request) =>
        Assert.Equal(kind, Ask("s1", request).Rejection?.Kind);

    private string Change(string node, FileRequest request)
    {
        var reply = Ask(node, request);
        Assert.Null(reply.Rejection);
        var poll = new FileRequest { Action = FileAction.Rollout, RolloutId = reply.Rollout!.Id };
        Wait.Until(() => Ask(node, poll).Rollout!.State != RolloutState.Running, () => string.Concat(_warnings), 30);
        Assert.Empty(Ask(node, poll).Rollout!.Errors);
        return poll.RolloutId;
    }
}
