using Ha.Agent.Monitoring.Incidents;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Incidents;
using Ha.Core.Monitoring.Observations;

namespace Ha.Agent.Tests.Incidents;

public sealed class IncidentFileTests : IDisposable
{
    private static readonly DateTimeOffset Start = new(2026, 12, 1, 3, 0, 0, TimeSpan.Zero);

    private static readonly ServiceOutage Outage = new("web", Start, null) { Addresses = ["192.168.1.100"] };

    private static readonly Incident Open = new()
    {
        Id = "20261201-030000-s1", Kind = IncidentKind.Failure, Severity = EventSeverity.Critical, StartedAt = Start,
        Outages = [Outage], Problems = [new(new(VerdictLevel.Down, "web", "down", null) { Id = "x/web" }, Start, null)],
    };

    private static readonly StoredIncidents Stored = new("s1", new([Open], null, default)
    {
        Tracks = [new("s1", 7, "group/web", Start, Start, [new(RunKind.Running, "s1", Start)])],
    });

    private readonly DirectoryInfo state = Directory.CreateTempSubdirectory("ha-state");
    private readonly DirectoryInfo runtime = Directory.CreateTempSubdirectory("ha-run");

    private string Path => System.IO.Path.Combine(state.FullName, IncidentFile.Name);

    [Fact]
    public void StoredState_IsReadByTheNextRun_WhichKnowsWhetherTheMachineHasRebooted()
    {
        Store();

        using var restarted = new IncidentFile(state.FullName, runtime.FullName);
        var (stored, lastAlive) = restarted.Read()!.Value;
        Assert.Equivalent(Stored, stored, strict: true);
        Assert.Equal(File.GetLastWriteTimeUtc(Path), lastAlive.UtcDateTime);
        Assert.False(restarted.HasRebooted);

        foreach (var file in runtime.GetFiles()) file.Delete();
        using var rebooted = new IncidentFile(state.FullName, runtime.FullName);
        Assert.True(rebooted.HasRebooted);
    }

    [Fact]
    public void WriteHasFailed_TheNextRunKeepsTheIncidents_ButNoObservations()
    {
        Store();
        using (var failing = new IncidentFile(state.FullName, "/proc/none")) failing.Write(Stored);
        Assert.True(SpinWait.SpinUntil(() => File.GetLastWriteTimeUtc(Path).Year < 2000, TimeSpan.FromSeconds(30)));

        using var restarted = new IncidentFile(state.FullName, runtime.FullName);

        var read = restarted.Read()!.Value.Stored.State;
        Assert.Equal((Open.Id, 0), (Assert.Single(read.Incidents).Id, read.Tracks.Length));
    }

    [Theory]
    [InlineData("")]
    [InlineData("{\"node\":\"s1\"")]
    [InlineData("{\"node\":\"s1\"}")]
    [InlineData("null")]
    public void DamagedFile_IsIgnored(string content)
    {
        File.WriteAllText(Path, content);

        using var file = new IncidentFile(state.FullName, runtime.FullName);

        Assert.Null(file.Read());
    }

    public void Dispose()
    {
        state.Delete(recursive: true);
        runtime.Delete(recursive: true);
    }

    private void Store()
    {
        using var file = new IncidentFile(state.FullName, runtime.FullName);
        file.Write(Stored);
        Assert.True(SpinWait.SpinUntil(() => File.Exists(Path), TimeSpan.FromSeconds(30)));
    }
}
