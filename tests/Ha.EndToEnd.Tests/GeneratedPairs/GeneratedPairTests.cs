using System.Collections.Concurrent;
using System.Globalization;

namespace Ha.EndToEnd.Tests.GeneratedPairs;

/// <summary>
/// Compares the owners of generated pairs with those of Debian's keepalived. <c>./test.sh keepalived</c> runs more
/// seeds (docs/internals/testing.md).
/// </summary>
public sealed class GeneratedPairTests(ITestOutputHelper output)
{
    // In this pair, the standby hears no host except the owner, which also responds with keepalived's virtual MAC.
    private const int FirstSeed = 125281493;

    [Fact]
    public async Task SameFaults_GiveKeepalivedsOwner_OrADocumentedDifference()
    {
        var seeds =
            new ConcurrentQueue<int>(Enumerable.Range(Setting("HA_PAIRS_FROM", FirstSeed), Setting("HA_PAIRS", 4)));
        var (count, trials) = (seeds.Count, new ConcurrentBag<PairTrial>());
        ConcurrentDictionary<int, string> failures = [];

        // A pair mostly waits, so several share a processor.
        await Task.WhenAll(Enumerable.Range(0, Setting("HA_PAIRS_AT_ONCE", 2)).Select(_ => Task.Factory.StartNew(() =>
        {
            while (seeds.TryDequeue(out var seed))
            {
                var random = new Random(seed);
                var pair = new GeneratedPair(random);
                using var hosts = new PairHosts(pair);
                var trial = new PairTrial(pair, hosts, random);
                trials.Add(trial);
                if (Record.Exception(trial.Run) is not { } failure) continue;
                failures[seed] = string.Join('\n', [$"seed {seed}: {failure.Message}", .. trial.Steps,
                    .. pair.Nodes.Select(node => pair.File(node, PairHosts.OfAgent).ReplaceLineEndings(" "))]);
                output.WriteLine($"seed {seed}:\n{hosts.Transcript}");
            }
        }, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        output.WriteLine($"{count} pairs, {trials.Sum(static trial => trial.Steps.Count)} comparisons, "
            + $"{trials.Sum(static trial => trial.Moves)} changes of the owner; documented differences: "
            + string.Join(", ", trials.SelectMany(static trial => trial.Differences).CountBy(static kind => kind)));
        Assert.True(failures.IsEmpty, $"{failures.Count} of {count} pairs failed:\n"
            + string.Join("\n\n", failures.OrderBy(static one => one.Key).Select(static one => one.Value)));
    }

    private static int Setting(string name, int usual) => Environment.GetEnvironmentVariable(name) is { } text
        ? int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture) : usual;
}
