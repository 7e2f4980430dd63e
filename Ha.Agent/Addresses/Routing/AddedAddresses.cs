using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Routing;

/// <summary>
/// The routed addresses that were just added beside a working one, and await their first session. They have no clients
/// yet. If the owner reported that wait, a standby with an earlier session would get all addresses, and reset clients.
/// </summary>
internal sealed class AddedAddresses
{
    /// <summary>Long enough to add the sessions to a router by hand.</summary>
    public static readonly TimeSpan SessionTimeout = TimeSpan.FromMinutes(5);

    private Dictionary<string, MonotonicTime> awaitedUntil = [];

    /// <param name="addresses">All configured routed addresses.</param>
    /// <param name="isOwned">Whether this node has an address.</param>
    public void Update(IReadOnlyCollection<string> addresses, Func<string, bool> hasSession,
        Func<string, bool> isOwned, MonotonicTime now)
    {
        var isServing = addresses.Any(one => awaitedUntil.ContainsKey(one) && isOwned(one) && hasSession(one));
        awaitedUntil = addresses.Distinct().ToDictionary(static one => one,
            one => isServing && !hasSession(one) ? awaitedUntil.GetValueOrDefault(one, now + SessionTimeout) : default);
    }

    public bool AwaitsFirstSession(string address, MonotonicTime now) => now < awaitedUntil.GetValueOrDefault(address);
}
