using Ha.Agent.Checks;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Configuration.Reading;
using Ha.Core.Model;

namespace Ha.Agent.Commands;

/// <summary>
/// <c>ha-agent look</c>: probes a URL once. A separate process keeps the memory for TLS, and any damage by a hostile
/// server, out of the agent.
/// </summary>
internal static class ProbeCommand
{
    public static int Run(IReadOnlyList<string> settings, TimeSpan within, TextWriter output, TextWriter errors)
    {
        var parameters = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var setting in settings)
        {
            var equals = setting.IndexOf('=', StringComparison.Ordinal);
            if (equals > 0) parameters[setting[..equals]] = setting[(equals + 1)..];
        }

        var problems = CheckedParameters.Problems(CheckKind.Http, parameters.ToImmutable());
        foreach (var problem in problems) errors.WriteLine($"ha-agent: {problem}");
        if (!problems.IsEmpty) return ExitCode.Usage;
        var check = new CheckDefinition
        {
            Id = "look", Kind = CheckKind.Http, Parameters = parameters.ToImmutable(), Timeout = within,
        };
        var finding = Probe(new CheckAttempt(check, static _ => { }));
        output.WriteLine(finding.Text);
        return finding.IsGood ? ExitCode.Done : ExitCode.Failed;
    }

    private static CheckFinding Probe(CheckAttempt probe)
    {
        try
        {
            return new TlsProbe(probe, DateTimeOffset.UtcNow).Probe();
        }
        catch (TimeoutException)
        {
            return probe.TimedOut;
        }
        catch (Exception e) when (e is SocketException or IOException or UnauthorizedAccessException)
        {
            return CheckFinding.Bad(e.Message);
        }
    }
}
