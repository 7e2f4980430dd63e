using Ha.Agent.Addresses.Vips;
using Ha.Agent.Node.Loop;
using Ha.Core.Driver;

namespace Ha.Agent.Addresses;

/// <summary>
/// Gives a planned restart of the agent more time than a crash gets. The deadtime and the leases grow by the same
/// amount, so the lease rule still holds if the new agent never starts.
/// </summary>
internal static class RestartGrace
{
    // The loop is real-time and sends the announcement in its next step.
    private static readonly TimeSpan AnnouncementTime = TimeSpan.FromMilliseconds(100);

    /// <summary>Returns when the agent may be killed. Without a kill, the usual times return by themselves.</summary>
    public static void Begin(InputQueue inputs, VirtualIpKeeper addresses)
    {
        if (!inputs.TryPost(StallExpected.Restart)) return;
        Thread.Sleep(AnnouncementTime);
        // Usual renewals resume well before the announcement ends.
        addresses.ExtendLeases(StallExpected.RestartGrace, StallExpected.RestartWindow / 2);
    }
}
