using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;
using static Ha.Core.Tests.Fencing.FenceScenario;

namespace Ha.Core.Tests.Fencing;

/// <summary>Requests, operators' commands, heartbeats and results of devices reach the fencer in any order.</summary>
public sealed class FencerPropertyTests
{
    private static readonly FenceDevice[] Devices = [Device("ipmi", "s2"), Device("pdu1", "s2"), Device("pdu2", "s2")];

    private static readonly SafetySettings[] Topologies =
    [
        new(),
        new() { Devices = [Devices[0]] },
        new() { Devices = [Devices[1], Devices[2]], Levels = [new FenceLevel("s2", 1, ["pdu1", "pdu2"])] },
        new()
        {
            Devices = [.. Devices],
            Levels = [new FenceLevel("s2", 1, ["ipmi"]), new FenceLevel("s2", 2, ["pdu1", "pdu2"])],
        },
    ];

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void InputsInAnyOrder_OneCallRunsAtATime_AndTheStateShowsIt()
    {
        for (ulong seed = 1; seed <= 2_000; seed++)
        {
            var random = new SplitMix64(Rounds.LongSeed(seed));
            var scenario = new FenceScenario(Topologies[random.Next(1, Topologies.Length)]).Lost();
            uint generation = 5;
            for (var step = 0; step < 60; step++)
            {
                if (random.Chance(1, 12)) generation++;
                Apply(scenario, random, generation);

                var calling = scenario.Fencer.States[0].Phase is FencePhase.Firing or FencePhase.PoweringOn;
                Assert.True(scenario.OpenCalls == (calling ? 1 : 0), $"seed {seed}, step {step}");
            }
        }
    }

    private static void Apply(FenceScenario scenario, SplitMix64 random, uint generation)
    {
        var fencer = scenario.Fencer;
        switch (random.Next(0, 12))
        {
            case 0 or 1:
                scenario.Lost(generation: generation).Request(generation: generation, extraDelay: random.Next(0, 3));
                break;
            case 2:
                scenario.Order(random.Chance(1, 2) ? FenceAction.Reboot : FenceAction.Off, generation);
                break;
            case 3:
                scenario.CallOff();
                break;
            case 4:
                scenario.Lost(generation: generation).Fencer.Acknowledge("s2", generation, "alice", scenario.Now);
                break;
            case 5:
                scenario.Is("s2", generation, received: true, healthy: random.Chance(1, 2));
                scenario.ReceiveFrom(scenario.Now.Monotonic - Seconds(random.Next(0, 3)), generation: generation);
                break;
            case 6:
                fencer.Configure(Topologies[random.Next(0, Topologies.Length)], FenceAction.Reboot);
                break;
            case 7:
                scenario.Answers[Devices[random.Next(0, Devices.Length)].Id] =
                    (random.Next(1, 5), random.Chance(1, 2) ? FenceOutcome.Succeeded : FenceOutcome.Failed);
                break;
            case 8 when fencer.History is [.., var last]:
                fencer.Learn(last with { Id = $"s3/1/{random.Next()}", Requester = "s3" }, scenario.Now);
                break;
            default:
                scenario.Pass(random.Next(0, 40) / 10.0);
                break;
        }
    }
}
