using System.Globalization;

namespace Ha.Agent.Tests.Merges;

internal enum StepKind
{
    Start,
    Isolate,
    Connect,
    Heal,
    Crash,
    Swap,
    LosePowerInWrite,
    FillDisk,
    FreeDisk,
    LosePackets,
    PutService,
    RemoveService,
    PutLocation,
    RemoveLocation,
    PutCertificate,
    RemoveCertificate,
    PutFile,
    RemoveFile,
    Resolve,
    MoveAddress,
}

/// <summary>A fault or a change on one node, and the milliseconds that pass after it.</summary>
internal sealed record PlanStep(string Node, StepKind Kind, params string[] Words)
{
    public int Wait { get; init; }

    public bool IsFault => Kind <= StepKind.LosePackets;

    public int Number(int index) => int.Parse(Words[index], CultureInfo.InvariantCulture);

    public static PlanStep Parse(string text)
    {
        var words = text.Split(' ');
        return new(words[0], Enum.Parse<StepKind>(words[1]), words[2..^1])
        {
            Wait = int.Parse(words[^1], CultureInfo.InvariantCulture),
        };
    }

    public override string ToString() => string.Join(' ', [Node, $"{Kind}", .. Words, $"+{Wait}"]);
}

/// <summary>
/// What happens in one run, such as <c>2; 7; s1 Heal +3500; s2 PutFile notes +40; s1 Crash +0</c>. Unlike a seed, it
/// keeps its meaning when a generator or the product changes.
/// </summary>
/// <param name="Size">The number of nodes.</param>
/// <param name="Delays">The seed of delays and lost packets.</param>
internal sealed record MergePlan(int Size, int Delays, List<PlanStep> Steps)
{
    public static MergePlan Parse(string text)
    {
        var parts = text.Split(';', StringSplitOptions.TrimEntries);
        return new(int.Parse(parts[0], CultureInfo.InvariantCulture), int.Parse(parts[1], CultureInfo.InvariantCulture),
            [.. parts[2..].Select(PlanStep.Parse)]);
    }

    /// <summary>Removes each step that the failure does not need. The first sets the scene, and stays.</summary>
    public MergePlan Shrink(Func<MergePlan, bool> fails)
    {
        var plan = this;
        for (var index = Steps.Count - 1; index > 0; index--)
        {
            var (before, removed) = (plan.Steps[index - 1], plan.Steps[index]);
            var sameTimes = before with { Wait = before.Wait + removed.Wait };
            var shorter = plan with { Steps = [.. plan.Steps[..(index - 1)], sameTimes, .. plan.Steps[(index + 1)..]] };
            if (fails(shorter)) plan = shorter;
        }

        return plan;
    }

    public override string ToString() => $"{Size}; {Delays}; {string.Join("; ", Steps)}";
}
