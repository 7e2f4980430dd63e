using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;

namespace Ha.Agent.Tests;

/// <summary>Operations that the loop gives away, and the results that it gathers.</summary>
public sealed class LoopOperationsTests
{
    [Fact]
    public void ManyResultsAtOnce_AreReportedTogether_NoHeartbeatWaitsForAllOfThem_AndNoneIsForgotten()
    {
        const int many = 512;
        using var loop = new ScriptedLoop();
        var reported = new List<long>();
        loop.Turn();
        loop.OnStep = (input, _) =>
        {
            if (input is not OperationsCompleted several) return;
            reported.AddRange(several.Results.Select(static one => one.Number));
            loop.Pass(TimeSpan.FromMilliseconds(30));
        };
        OnAnotherThread(() =>
        {
            for (var i = 1; i <= many; i++) loop.Loop.Completed(Done(i));
        });
        for (var i = 0; i < 3; i++) loop.Turn();

        var steps = Enumerable.Repeat("OperationsCompleted", 4);
        Assert.Equal(["TimeAdvanced", .. steps, "TimeAdvanced", .. steps, "TimeAdvanced"],
            loop.Inputs.Select(static input => input.Split(' ')[0]));
        Assert.Equal(Enumerable.Range(1, many).Select(static number => (long)number), reported);
    }

    [Fact]
    public void OneResult_IsReportedAlone_AndResultsKeepTheirPlaceAmongOtherInputs()
    {
        using var loop = new ScriptedLoop();
        loop.Turn();
        OnAnotherThread(() =>
        {
            loop.Loop.Completed(Done(1));
            loop.Post(new ResourceDisturbed("vip", VirtualIpMessages.VipRemoved("192.168.1.100", "eth0")));
            loop.Loop.Completed(Done(2));
            loop.Loop.Completed(Done(3));
        });
        loop.Turn();

        Assert.Equal(["TimeAdvanced", "OperationCompleted 1", "ResourceDisturbed", "OperationsCompleted 2 3"],
            loop.Inputs);
    }

    [Fact]
    public void OperationsOfOneStep_GoOutTogether_AndTheirResultsComeTogether()
    {
        using var loop = new ScriptedLoop();
        loop.OnStep = (input, effects) =>
        {
            if (input is not TimeAdvanced) return;
            for (var i = 1; i <= 3; i++)
                effects.Add(new RunOperation(i, Vip, OperationKind.Start, TimeSpan.FromSeconds(1), Urgent: true));
            effects.Add(new AppendEvent(ScriptedLoop.Event("between")));
            effects.Add(new RunOperation(4, Vip, OperationKind.Start, TimeSpan.FromSeconds(1), Urgent: true));
        };
        loop.OnRun = operation => loop.Loop.Completed(Done(operation));
        loop.Turn();

        Assert.Equal(["TimeAdvanced", "run 1", "run 2", "run 3", "event between", "run 4",
            "OperationsCompleted 1 2 3 4"], loop.Inputs);
        Assert.Equal([3, 1], loop.Runs);
    }

    [Fact]
    public void OperationThatIsDoneAtOnce_IsReportedInTheSameWakeAfterTheOtherEffects()
    {
        using var loop = new ScriptedLoop();
        loop.OnStep = (input, effects) =>
        {
            if (input is not TimeAdvanced) return;
            effects.Add(new RunOperation(1, Vip, OperationKind.Start, TimeSpan.FromSeconds(1), Urgent: true));
            effects.Add(new AppendEvent(ScriptedLoop.Event("after the operation")));
        };
        loop.OnRun = operation => loop.Loop.Completed(Done(operation));
        loop.Turn();

        Assert.Equal(["TimeAdvanced", "run 1", "event after the operation", "OperationCompleted 1"], loop.Inputs);
    }

    [Fact]
    public async Task OperationThatEndsOnAnotherThread_WakesTheLoop()
    {
        using var loop = new ScriptedLoop();
        loop.OnStep = (input, effects) =>
        {
            if (input is OperationCompleted) effects.Add(new Halt(Clean: true, ""));
        };
        loop.Turn();
        var run = Task.Factory.StartNew(loop.Loop.Run, TaskCreationOptions.LongRunning);
        // A thread of its own: this one counts as the loop's until the loop runs on another.
        var script = new Thread(() => loop.Loop.Completed(new OperationCompleted
        {
            Number = 9, Outcome = OperationOutcome.Succeeded, Output = "", Duration = TimeSpan.Zero,
        }));
        script.Start();

        Assert.True((await run.WaitAsync(TimeSpan.FromMinutes(1))).Clean);
    }

    private static readonly ResourceDefinition Vip = new() { Id = "10.0.0.1", Class = "builtin", Type = "vip" };

    private static void OnAnotherThread(Action action)
    {
        var thread = new Thread(() => action());
        thread.Start();
        thread.Join();
    }

    private static OperationCompleted Done(long number) => new()
    {
        Number = number, Outcome = OperationOutcome.Succeeded, Output = "", Duration = TimeSpan.Zero,
    };

    private static OperationCompleted Done(RunOperation operation) => new()
    {
        Number = operation.Number, Outcome = OperationOutcome.Succeeded, Output = "", Duration = TimeSpan.Zero,
    };
}
