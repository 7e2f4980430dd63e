using System.Diagnostics;
using Ha.Core.Primitives;

namespace Ha.Api.Infrastructure.Hosting;

internal static class Polling
{
    /// <summary>The wait until the next poll, on the clock that the agent's polls use too.</summary>
    public static TimeSpan UntilNext(TimeSpan interval) =>
        PollSchedule.UntilNext(Stopwatch.GetElapsedTime(0), interval);
}
