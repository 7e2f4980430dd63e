using System.Collections.Immutable;
using System.Text.Json;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Administration.Settings;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Configuration;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Settings;

/// <summary>Planned changes of the settings, run on a model of the nodes' files.</summary>
public sealed class RollingChangeTests
{
    private const string OldKeys = "auth 1\n1 sha256 old-secret\n";

    private static readonly string[] Names = ["s1", "s2", "s3"];
    private static readonly HeartbeatTimers Usual = new(500, 2000, 12_000);
    private static readonly SettingsChangeRequest Rename = new() { Kind = SettingsChangeKind.Rename, Name = "shop" };

    private readonly Dictionary<string, HeartbeatTimers> timers = Names.ToDictionary(name => name, _ => Usual);
    private ImmutableArray<SettingsChange> changes = [];
    private string? offline;
    private bool usesCrc;

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void Timers_NeverMakeANodeLookDead_AndTheOutcomeIsTrue_WhicheverStepsFail()
    {
        var random = new Random(Rounds.Seed(75));
        // Each change begins with what the last one has left.
        for (var round = 0; round < 500; round++)
        {
            var keepalive = 5 << random.Next(12);
            var wanted = new HeartbeatTimers(keepalive, keepalive * random.Next(3, 12), 200_000);
            var (before, saved) = (timers.ToDictionary(), new Dictionary<(string, int), HeartbeatTimers>());
            var change = Run(new() { Kind = SettingsChangeKind.Timers, Timers = wanted }, step =>
            {
                var fails = random.Next(10) == 0;
                if (fails && random.Next(2) == 0) return false;
                if (step.Action == StepAction.Apply)
                    (saved[(step.Node, step.Phase)], timers[step.Node]) = (timers[step.Node], step.Request.Timers!);
                if (step.Action == StepAction.Undo)
                    timers[step.Node] = saved.GetValueOrDefault((step.Node, step.Phase), timers[step.Node]);
                Assert.True(timers.Values.Min(one => one.DeadtimeMs) >= 3 * timers.Values.Max(one => one.KeepaliveMs));
                return !fails;
            });

            if (change.Progress.State == CommandState.Succeeded) Assert.Equal([wanted], timers.Values.Distinct());
            else if (change.Effective.IsEmpty) Assert.Equal(before, timers);
            else Assert.True(change.Progress.Steps.Count(step => step.State == StepState.Failed) > 1);
        }
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void Keys_AreAcceptedByAllNodesThroughout_AlsoAfterInterruptions_AndAreNotKept()
    {
        var (random, files) = (new Random(Rounds.Seed(75)), Names.ToDictionary(name => name, _ => OldKeys));
        for (var round = 0; round < 300; round++)
        {
            var old = files[Names[random.Next(Names.Length)]];
            var change = Run(new() { Kind = SettingsChangeKind.RenewKey }, step =>
            {
                files[step.Node] = step.AuthKeys ?? files[step.Node];
                foreach (var signer in files.Values)
                    Assert.All(files.Values, file => Assert.Contains(SigningKey(signer), file.Split('\n')));
                return random.Next(20) > 0;
            }, old);

            Assert.DoesNotContain("sha256", JsonSerializer.Serialize(change, SettingsJson.Default.RollingChange));
            if (change.Progress.State == CommandState.Succeeded)
                Assert.DoesNotContain(SigningKey(old), Assert.Single(files.Values.Distinct()).Split('\n'));
        }

        static string SigningKey(string file) => file.Split('\n')
            .Single(line => line.Split(' ')[0] == file.Split('\n')[0].Split(' ')[1]);
    }

    [Fact]
    public void CrcKey_PermitsOnlyItsRenewal_InWhichTheOthersSwitchWithTheCoordinator()
    {
        usesCrc = true;

        var steps = Plan(new() { Kind = SettingsChangeKind.RenewKey }, "auth 1\n1 crc\n");

        Assert.Equal([("s3", "s1"), ("s2", "s1"), ("s1", null)],
            steps.Where(step => step.Phase == 1).Select(step => (step.Node, step.Follows)));
        Assert.DoesNotContain(steps, step => step is { Phase: not 1, Follows: not null });
        Assert.Throws<RejectedException>(() => Plan(Rename));
    }

    [Fact]
    public void RunningChange_PreventsARenewalOfTheKey()
    {
        changes = [Run(Rename, _ => true).Progress with { State = CommandState.Running }];

        Assert.Throws<RejectedException>(() => Plan(new() { Kind = SettingsChangeKind.RenewKey }));
    }

    [Fact]
    public void AddedNodeThatNeverJoins_IsRemovedAgain_AndTheActiveNodeChangesLast()
    {
        List<string> steps = [];

        var change = Run(new() { Kind = SettingsChangeKind.AddNode, Node = "s4", Addresses = ["192.0.2.4"] }, step =>
        {
            if (step.Action != StepAction.Check) steps.Add($"{step.Action} {step.Node}");
            return step.Action != StepAction.Invite;
        });

        Assert.Equal(
            ["AwaitHost s1", "Apply s3", "Apply s2", "Apply s1", "Invite s1", "Undo s1", "Undo s2", "Undo s3"], steps);
        Assert.Equal((CommandState.Failed, true), (change.Progress.State, change.Effective.IsEmpty));
    }

    [Fact]
    public void OfflineNode_PreventsEveryChange_ExceptItsOwnRemoval()
    {
        offline = "s3";
        var removal = new SettingsChangeRequest { Kind = SettingsChangeKind.RemoveNode, Node = "s3" };

        Assert.Throws<RejectedException>(() => Plan(Rename));
        Assert.Throws<RejectedException>(() => Plan(removal with { Node = "s2" }));
        Assert.DoesNotContain(Plan(removal), step => step.Node == "s3");
    }

    [Theory]
    [InlineData("{'kind':'rename','name':'a\\nrespawn root /bin/sh'}", "/name")]
    [InlineData("{'kind':'rename'}", "/name")]
    [InlineData("{'kind':'renewKey','node':'s1'}", "/node")]
    [InlineData("{'kind':'addNode','node':'a b','addresses':['192.0.2.1']}", "/node")]
    [InlineData("{'kind':'addNode','node':'a','addresses':['192.2']}", "/addresses")]
    [InlineData("{'kind':'addNode','node':'a','addresses':['127.0.0.1']}", "/addresses")]
    [InlineData("{'kind':'addNode','node':'a','addresses':[null]}", "/addresses")]
    [InlineData("{'kind':'timers','timers':{'keepaliveMs':1,'deadtimeMs':5,'initdeadMs':12}}", "/timers/keepaliveMs")]
    [InlineData("{'kind':'timers','timers':{'keepaliveMs':900,'deadtimeMs':2000}}", "/timers/deadtimeMs")]
    public void InvalidRequest_IsRejectedAtItsField(string json, string field) => Assert.Equal(field, Assert.Single(
        SettingsRules.FindErrors(JsonSerializer.Deserialize(
            json.Replace('\'', '"'), HaJson.Default.SettingsChangeRequest)!)).Pointer);

    [Theory]
    [InlineData("node a", "node a\ndeadtime 3s")]
    [InlineData("#deadtime 9\nnode a\n", "#deadtime 9\nnode a\ndeadtime 3s\n")]
    [InlineData("DeadTime\t9 # slow\nnode a\ndeadtime 8\n", "deadtime 3s # slow\nnode a\n")]
    public void Directive_GetsOneLine_AndOtherTextStays(string before, string after) =>
        Assert.Equal(after, HaCfText.Set(before, "deadtime", "3s"));

    [Fact]
    public void SealedKeys_OpenOnlyForTheirRecipient()
    {
        using var recipient = SealedText.NewKey();
        using var restarted = SealedText.NewKey();

        var text = SealedText.Seal(OldKeys, recipient.ExportSubjectPublicKeyInfo());

        Assert.Equal((OldKeys, null), (text.Open(recipient), text.Open(restarted)));
        Assert.Equal(-1, text.Content.AsSpan().IndexOf("old-secret"u8));
    }

    private ImmutableArray<SettingsStep> Plan(SettingsChangeRequest request, string keys = OldKeys)
    {
        var pair = ExampleCluster.Pair();
        var nodes = Names.Select(name =>
            pair.Nodes[1] with { Name = name, State = name == offline ? NodeState.Dead : NodeState.Online });
        var settings = Names.Where(name => name != offline)
            .Select(name => new NodeSettings(name, "linux-ha", timers[name], [.. Names], new("", 0, 0)));
        return new SettingsPlanner(pair with { Nodes = [.. nodes] }, new([.. settings], [], changes), request,
            () => AuthKeysText.Renew(keys)) { UsesCrc = usesCrc }.Steps();
    }

    // The coordinator restarts after each step.
    private RollingChange Run(SettingsChangeRequest request, Func<SettingsStep, bool> succeeds, string keys = OldKeys)
    {
        var (now, type) = (DateTimeOffset.UnixEpoch, SettingsJson.Default.RollingChange);
        var change = RollingChange.Begin(
            new() { Id = "1", Node = "s1", Title = "", Actor = "", RequestedAt = now, State = CommandState.Running },
            Plan(request, keys));
        while (change.Current() is { } order)
        {
            change = change.After(succeeds(order.Step) ? StepResult.Done : StepResult.Failed("failed"), now);
            change = JsonSerializer.Deserialize(JsonSerializer.Serialize(change, type), type)!;
        }

        return change;
    }
}
