using Ha.Api.Alerts.Settings;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests;

/// <summary>The alert settings of one node, on a real file and in virtual time. The test carries messages.</summary>
internal sealed class SettingsNode : TimeProvider, IDisposable
{
    public SettingsNode()
    {
        Agent = new(Options, this, NullLogger<AgentClient>.Instance);
        Store = Open();
    }

    public ApiOptions Options { get; } = new() { StateDirectory = Directory.CreateTempSubdirectory("ha-").FullName };

    public AgentClient Agent { get; }

    public AlertSettingsStore Store { get; private set; }

    public TimeSpan Elapsed { get; set; }

    /// <summary>Whether every timer fires as soon as it is set.</summary>
    public bool TimesOut { get; set; }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => Elapsed.Ticks;

    public override DateTimeOffset GetUtcNow() => Sample.Noon + Elapsed;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(callback, state, TimesOut ? TimeSpan.Zero : Timeout.InfiniteTimeSpan, period);

    public void Exchange(SettingsNode other)
    {
        var toOther = Store.BeginRound();
        while (toOther.Count > 0)
            toOther = [.. toOther.SelectMany(other.Store.Receive).ToList().SelectMany(Store.Receive)];
    }

    public void Restart()
    {
        Store.Dispose();
        Store = Open();
    }

    public void Dispose()
    {
        Store.Dispose();
        Agent.Dispose();
        Directory.Delete(Options.StateDirectory, recursive: true);
    }

    private AlertSettingsStore Open() => new(Options, Agent, this, NullLogger<AlertSettingsStore>.Instance);
}
