using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <param name="Text">The result for operators; equal results have equal texts.</param>
internal readonly record struct CheckFinding(bool IsGood, string Text)
{
    public bool IsTimeout { get; init; }

    public bool IsConclusive { get; init; }

    public bool SparesConnections { get; init; }

    public static CheckFinding Good(Message result) => new(true, result.Text);

    public static CheckFinding Bad(Message result) => new(false, result.Text);

    public static CheckFinding Bad(string error) => new(false, error);
}

/// <summary>One probe of a check, with its deadline.</summary>
/// <param name="Started">Called with each program that it runs, so that it can be killed from elsewhere.</param>
internal sealed record CheckAttempt(CheckDefinition Check, Action<ChildProcess> Started)
{
    private readonly long began = Stopwatch.GetTimestamp();

    /// <summary>Never negative.</summary>
    public TimeSpan Left
    {
        get
        {
            var left = Check.Timeout - Stopwatch.GetElapsedTime(began);
            return left > TimeSpan.Zero ? left : TimeSpan.Zero;
        }
    }

    public Message Late => CheckResultMessages.CheckProbeTimedOut(Check.Timeout);

    public CheckFinding TimedOut => CheckFinding.Bad(Late) with { IsTimeout = true };

    public string Parameter(string name, string preset = "") => Check.Parameters.GetValueOrDefault(name, preset);
}

internal interface ICheckKind
{
    /// <summary>
    /// Probes once, and may block. A <see cref="System.Net.Sockets.SocketException"/>, <see cref="IOException"/>, <see
    /// cref="UnauthorizedAccessException"/> or <see cref="TimeoutException"/> counts as a failed probe.
    /// </summary>
    CheckFinding Probe(CheckAttempt attempt);
}
