using System.Diagnostics;
using Ha.Agent.Programs;

namespace Ha.Agent.Health;

/// <summary>The result of a probe.</summary>
/// <param name="IsGood">Whether the probe succeeded.</param>
/// <param name="Text">The result for operators; equal results have equal texts.</param>
internal readonly record struct CheckFinding(bool IsGood, string Text)
{
    /// <summary>Whether the probe failed because it exceeded its timeout.</summary>
    public bool IsTimeout { get; init; }

    /// <summary>A successful probe.</summary>
    public static CheckFinding Good(Message result) => new(true, result.Text);

    /// <summary>A failed probe.</summary>
    public static CheckFinding Bad(Message result) => new(false, result.Text);

    /// <summary>A failed probe, with the error of an exception or a process.</summary>
    public static CheckFinding Bad(string error) => new(false, error);
}

/// <summary>One look of a check, with the time that it may take.</summary>
/// <param name="Check">What to look at.</param>
/// <param name="Started">Called with each program that it runs, so that it can be killed from elsewhere.</param>
internal sealed record CheckAttempt(CheckDefinition Check, Action<ChildProcess> Started)
{
    private readonly long began = Stopwatch.GetTimestamp();

    /// <summary>How much of the time is left; zero when none.</summary>
    public TimeSpan Left
    {
        get
        {
            var left = Check.Timeout - Stopwatch.GetElapsedTime(began);
            return left > TimeSpan.Zero ? left : TimeSpan.Zero;
        }
    }

    /// <summary>The message of a probe that has exceeded its timeout.</summary>
    public Message Late => CheckResultMessages.CheckProbeTimedOut(Check.Timeout);

    /// <summary>The result of such a probe.</summary>
    public CheckFinding TimedOut => CheckFinding.Bad(Late) with { IsTimeout = true };

    /// <summary>Parameters of the check.</summary>
    public string Parameter(string name, string preset = "") => Check.Parameters.GetValueOrDefault(name, preset);
}

/// <summary>A kind of check.</summary>
internal interface ICheckKind
{
    /// <summary>
    /// Looks once, on a thread that may wait. What the network or the files refuse may be thrown as
    /// <see cref="System.Net.Sockets.SocketException"/>, <see cref="IOException"/>,
    /// <see cref="UnauthorizedAccessException"/> or <see cref="TimeoutException"/>: it is what was found.
    /// </summary>
    CheckFinding Look(CheckAttempt look);
}
