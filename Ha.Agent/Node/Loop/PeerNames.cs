using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Retries the peer names in ha.cf that did not resolve at startup. Uses its own thread, only while needed, because DNS
/// may block.
/// </summary>
internal sealed class PeerNames : IDisposable
{
    private static readonly TimeSpan DefaultPause = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<NamedPeerMedium, UnicastMedium> found = new();
    private readonly ImmutableArray<NamedPeerMedium> wanted;
    private readonly Func<string, AddressFamily, IPAddress?> query;
    private readonly TimeSpan pause;
    private readonly ManualResetEventSlim ended = new();

    /// <param name="query">Resolves a name or returns null; may block. Default: the host's resolver.</param>
    /// <param name="pause">The retry interval. Default: 1 s.</param>
    public PeerNames(ImmutableArray<MediumDefinition> media, Func<string, AddressFamily, IPAddress?>? query = null,
        TimeSpan? pause = null)
    {
        this.query = query ?? Resolve;
        this.pause = pause ?? DefaultPause;
        wanted = [.. media.OfType<NamedPeerMedium>()];
        if (wanted.IsEmpty) return;
        BackgroundThread.Start("ha-names", Work);
    }

    /// <summary>The medium with the peer's address; null while that is unknown. Never waits.</summary>
    public UnicastMedium? Find(NamedPeerMedium medium) => found.GetValueOrDefault(medium);

    /// <summary>Does not wait for a lookup in progress.</summary>
    public void Dispose() => ended.Set();

    private void Work()
    {
        do
        {
            foreach (var medium in wanted)
            {
                if (found.ContainsKey(medium)) continue;
                var family = medium.IPv6 ? AddressFamily.InterNetworkV6 : AddressFamily.InterNetwork;
                if (query(medium.PeerName, family) is { } address)
                    found[medium] = new UnicastMedium(medium.Interface, address.ToString(), medium.Port);
            }
        }
        while (found.Count < wanted.Length && !ended.Wait(pause));
    }

    private static IPAddress? Resolve(string name, AddressFamily family)
    {
        try
        {
            return Dns.GetHostAddresses(name, family).FirstOrDefault();
        }
        catch (Exception unknown) when (unknown is SocketException or ArgumentException or IOException)
        {
            return null;
        }
    }
}
