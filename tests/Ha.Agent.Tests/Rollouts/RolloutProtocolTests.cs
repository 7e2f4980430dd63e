using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Rollouts;

public sealed class RolloutProtocolTests
{
    private const string Main = FakeService.Main, Other = FakeService.Other, Generated = FakeService.Generated;

    private readonly SimulatedCluster _cluster = new();

    [Theory]
    [InlineData(1, "s2 s1")]
    [InlineData(2, "s1 s2")]
    public void Change_IsAppliedToTheStandbyFirst_AndRecorded(int active, string order)
    {
        var applied = new List<string>();
        foreach (var machine in _cluster.Machines)
        {
            machine.Service.Serves = machine == _cluster[active];
            machine.Service.Changing = () => applied.Add(machine.Name);
        }

        var start = _cluster.Now;
        var rollout = _cluster.Put(2, "one");

        Assert.Equal((RolloutState.Succeeded, 1L), (rollout.State, rollout.Version));
        Assert.Equal(order, string.Join(' ', applied));
        Assert.True(_cluster.Now - start < TimeSpan.FromMilliseconds(300), "a step waited for a timer");
        _cluster.AssertEverywhere("one");
        var version = Assert.Single(_cluster[2].Set.Head!.History).Summary;
        Assert.Equal(("anna", "one", Main), (version.Author, version.Reason, Assert.Single(version.Changed)));
        Assert.Equal(1, _cluster.Put(1, "one").Version);
    }

    [Theory]
    [InlineData(RolloutState.Rejected)]
    [InlineData(RolloutState.RolledBack)]
    public void FailureOnTheActiveNode_LeavesThePreviousVersion_AndNamesNodeFileAndLine(RolloutState outcome)
    {
        _cluster.Put(1, "one");
        if (outcome == RolloutState.Rejected) _cluster[1].Service.Invalid = "s3cret";
        else _cluster[1].Service.Unloadable = "s3cret";

        var rollout = _cluster.Put(2, "s3cret");

        var error = Assert.Single(rollout.Errors);
        Assert.Equal((outcome, "s1", Main, 1), (rollout.State, error.Node, error.Path, error.Line));
        _cluster.AssertEverywhere("one");
        var report = Assert.Single(_cluster.Reports, static one => one.Kind == EventKind.CommandFailed);
        Assert.DoesNotContain("s3cret", report.Message.Text);
    }

    [Fact]
    public void FailureOnTheStandby_NeverTouchesTheActiveNode()
    {
        var changes = 0;
        _cluster[1].Service.Changing = () => changes++;

        Assert.Equal(RolloutState.RolledBack, _cluster.Put(1, "unloadable").State);

        Assert.Equal(0, changes);
        _cluster.AssertEverywhere(null);
    }

    [Theory]
    [InlineData(FakeService.Harmful, false, RolloutState.Rejected)]
    [InlineData(FakeService.Harmful, true, RolloutState.Rejected)]
    [InlineData("two", true, RolloutState.Succeeded)]
    public void Rehearsal_AndDryRun_ReachOnlyTheStandby(string text, bool isDryRun, RolloutState outcome)
    {
        _cluster.Put(1, "one");
        var changed = new HashSet<string>();
        foreach (var machine in _cluster.Machines) machine.Service.Changing = () => changed.Add(machine.Name);
        var change = SimulatedCluster.Writing(_cluster[1], text, Main) with { IsRehearsed = true };

        var rollout = _cluster.Finish(_cluster[1], isDryRun ? change with { Edits = [], Checked = change } : change);

        Assert.Equal((outcome, false), (rollout.State, rollout.Changed));
        Assert.Equal("s2", Assert.Single(changed));
        _cluster.AssertEverywhere("one");
    }

    [Theory]
    [InlineData(true, RolloutState.RolledBack, "one")]
    [InlineData(false, RolloutState.Succeeded, FakeService.Harmful)]
    public void HarmWithoutAStandby_IsUndone_UnlessItIsForced(bool isRehearsed, RolloutState outcome, string text)
    {
        _cluster.Put(1, "one");
        _cluster[2].Service.Serves = true;
        var change = SimulatedCluster.Writing(_cluster[1], FakeService.Harmful, Main);

        Assert.Equal(outcome, _cluster.Finish(_cluster[1], change with { IsRehearsed = isRehearsed }).State);
        _cluster.AssertEverywhere(text);
    }

    [Fact]
    public void SilentMember_FailsTheRolloutAfterTheStepLimit()
    {
        _cluster[2].Side = 1;

        var rollout = _cluster.Put(1, "one");

        Assert.Equal((RolloutState.Rejected, "s2"), (rollout.State, rollout.Errors[0].Node));
    }

    [Fact]
    public void UnusedFeature_SendsAndStoresNothing()
    {
        var (packets, steps) = (0, 0);
        _cluster.Stepped = _ => steps++;
        _cluster.OnWire = packet =>
        {
            packets++;
            return packet;
        };

        _cluster.Run(600);

        Assert.Equal((0, 0), (packets, steps));
        Assert.Empty(_cluster[1].Blobs);
        Assert.Empty(_cluster.Reports);
    }

    [Fact]
    public void Drift_BlocksOnlyChangesOfThatFile_UntilItIsOverwritten()
    {
        _cluster.Put(1, "one");
        _cluster[2].Service.Files[Main] = "edited";

        Assert.Equal(RolloutState.Rejected, _cluster.Put(1, "two").State);
        Assert.Equal(RolloutState.Succeeded, _cluster.Put(1, "renewed", Other).State);
        _cluster.Run(3);
        Assert.Equal("edited", _cluster[2].Service.Files[Main]);
        Assert.Equal(FileSetState.Drifted, _cluster[1].Set.Describe("s2", _cluster[1].Conditions).State);
        Assert.Equal(ServiceFinding.FileDrift, Assert.Single(_cluster[2].Set.Findings("s2", false)).Kind);

        _cluster.Finish(_cluster[1], new(FakeService.Set, "anna", "", []) { OverwritesAll = true });

        _cluster.AssertEverywhere("one");
        Assert.Equal("edited", _cluster[2].Preserved[Main]);
        Assert.Empty(_cluster[2].Set.Findings("s2", false));
    }

    [Fact]
    public void DifferingUnmanagedCopy_RejectsTheChange()
    {
        _cluster[2].Service.Files[Main] = "theirs";

        var error = Assert.Single(_cluster.Put(1, "ours").Errors);

        Assert.Equal(("s2", Main, "theirs"), (error.Node, error.Path, _cluster[2].Service.Files[Main]));
    }

    [Fact]
    public void ReplacedNodeThatCoordinatedAlone_TakesThePeersFilesAndHistory_AndPreservesItsOwn()
    {
        _cluster.Put(1, "one");
        _cluster.Put(1, "two");
        _cluster.Crash(_cluster[1]);
        _cluster.Crash(_cluster[2]);
        _cluster[1].Wipe();
        _cluster[1].Service.Files[Main] = "packaged";
        _cluster.Generate = static (epoch, _) => $"{epoch}";
        _cluster.Start(_cluster[1]);
        for (var i = 0; i < 5; i++)
        {
            _cluster.Configure();
            _cluster.Run(1);
        }

        _cluster.Heal();
        _cluster.Run(5);

        _cluster.AssertEverywhere("two");
        _cluster.AssertEverywhere("6", Generated);
        Assert.Null(_cluster[1].Set.Head!.Conflict);
        Assert.Equal("packaged", _cluster[1].Preserved[Main]);
        Assert.True(_cluster[1].HasBlob(BlobStore.HashOf("one"u8)));
    }

    [Fact]
    public void NodeThatCannotCatchUp_ReportsIt_AndTakesTheRepair()
    {
        _cluster.Put(1, "one");
        _cluster.Crash(_cluster[2]);
        _cluster.Put(1, _cluster[2].Service.Unloadable = "two");
        _cluster.Heal();
        _cluster.Run(10);
        Assert.Equal("one", _cluster[2].Service.Files[Main]);
        Assert.Equal(ServiceFinding.FilesOutdated, Assert.Single(_cluster[2].Set.Findings("s2", false)).Kind);

        _cluster.Put(1, "three");

        _cluster.AssertEverywhere("three");
        Assert.Empty(_cluster[2].Set.Findings("s2", false));
    }

    [Fact]
    public void Maintenance_PausesChangesAndCatchingUp()
    {
        _cluster.Crash(_cluster[2]);
        _cluster.Put(1, "one");
        _cluster.Maintenance = true;
        _cluster.Heal();
        _cluster.Run(5);
        Assert.Equal(RolloutState.Rejected, _cluster.Put(1, "two").State);
        Assert.Empty(_cluster[2].Service.Files);

        _cluster.Maintenance = false;
        _cluster.Heal();
        _cluster.Run(5);

        _cluster.AssertEverywhere("one");
    }

    [Fact]
    public void FailingConfiguration_IsReportedOnAllNodes_AndBlocksNoOtherChange()
    {
        _cluster.Generate = static (epoch, _) => epoch == 2 ? "good" : "invalid";
        var good = _cluster.Configure();
        _cluster.Run(1);
        var bad = _cluster.Configure();
        _cluster.Run(1);

        Assert.Equal(RolloutState.Succeeded, _cluster[2].Agent!.Recent.Find(FakeService.Set, good)?.State);
        Assert.Equal(RolloutState.Rejected, _cluster[2].Agent!.Recent.Find(FakeService.Set, bad)?.State);
        Assert.Equal(RolloutState.Succeeded, _cluster.Put(2, "one").State);
        _cluster.AssertEverywhere("good", Generated);
    }

    [Fact]
    public void LoneNodeThatLacksAFile_DoesNotRevertTheConfiguration()
    {
        _cluster.Crash(_cluster[1]);
        _cluster.Generate = static (_, content) => content.Files.IsEmpty ? "invalid" : "good";
        _cluster.Isolate(_cluster[1]);
        _cluster.Start(_cluster[1]);
        _cluster.Put(2, "certificate");
        _cluster.Run(60);
        Assert.Equal(ServiceFinding.ServicesNotApplied, Assert.Single(_cluster[1].Set.Findings("s1", true)).Kind);

        _cluster.Heal();
        _cluster.Run(5);

        _cluster.AssertEverywhere("good", Generated);
    }

    [Fact]
    public void DamagedFile_IsRestoredBeforeTheNodeJoins_OrFromAPeerIfTheStoreLacksIt()
    {
        _cluster.Put(1, "one");
        _cluster.Crash(_cluster[2]);
        _cluster[2].Service.Files[Main] = "\0";

        _cluster.Start(_cluster[2]);
        Assert.Equal(("one", "\0"), (_cluster[2].Service.Files[Main], _cluster[2].Preserved[Main]));

        _cluster.Run(5);
        _cluster[2].Service.Files[Main] = "\0";
        _cluster[2].Blobs.Remove(BlobStore.HashOf("one"u8));
        _cluster.Run(10);
        _cluster.AssertEverywhere("one");
    }

    [Fact]
    public void ThousandsOfFiles_TravelManyToAChunk_AtALimitedRate()
    {
        var chunks = new List<int>();
        _cluster.OnWire = packet =>
        {
            if (packet is PartsPacket(var parts)) chunks.Add(parts.Sum(static part => part.Data!.Length));
            return packet;
        };
        var files = Enumerable.Range(0, 2000)
            .Select(number => _cluster[1].Service.Store($"/etc/lb/{number}", $"{number}".PadRight(2000)));
        var start = _cluster.Now;

        _cluster.Finish(_cluster[1],
            new(FakeService.Set, "anna", "", [.. files.Select(static file => new FileEdit(file.Path, file))]));

        Assert.Equal(2000, _cluster[2].Service.Files.Count);
        Assert.Equal(BlobTransfer.ChunkBytes, chunks.Max());
        Assert.InRange(chunks.Count, 250, 300);
        Assert.InRange((_cluster.Now - start).TotalSeconds, 2, 3);
    }

    [Fact]
    public void ContentThatDoesNotMatchItsHash_IsNotInstalled()
    {
        _cluster.OnWire = static packet => packet is PartsPacket([{ Length: 3 } part])
            ? new PartsPacket([part with { Data = [1, 2, 3] }]) : packet;

        Assert.Equal(RolloutState.Rejected, _cluster.Put(1, "one").State);
        _cluster.AssertEverywhere(null);
    }

    [Fact]
    public void BlobThatTheCoordinatorHasLost_IsFetchedFromAPeer()
    {
        _cluster.Put(1, "one");
        _cluster[1].Blobs.Remove(BlobStore.HashOf("one"u8));
        _cluster.Put(1, "", Other);
        _cluster.Run(1);

        Assert.Equal(RolloutState.Succeeded, _cluster.Put(1, "", Other).State);
    }

    [Fact]
    public void History_IsBounded_KeepsTheChangesOfUsers_AndOldContentIsDeleted()
    {
        _cluster.Put(1, "one");
        _cluster.Put(1, "two");
        _cluster.Generate = static (epoch, _) => $"{epoch}";
        for (var i = 0; i < 70; i++)
        {
            _cluster.Configure();
            _cluster.Run(20);
        }

        Assert.Equal(Revision.RecentVersions + 2, _cluster[2].Set.Head!.History.Length);
        Assert.True(_cluster[2].HasBlob(BlobStore.HashOf("one"u8)));
        Assert.False(_cluster[2].HasBlob(BlobStore.HashOf("2"u8)));
    }
}
