using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Sockets;

/// <summary>The process that holds a listening socket.</summary>
/// <param name="Name">The program name, which the kernel truncates to 15 characters.</param>
/// <param name="ControlGroups">The components of the paths of its control groups.</param>
internal sealed record ListenerOwner(int Process, string Name, IReadOnlyList<string> ControlGroups);

/// <param name="Inode">Identifies the socket among the descriptors of processes.</param>
internal sealed record Listener(IPEndPoint EndPoint, string Inode)
{
    /// <summary>The listeners of this network namespace.</summary>
    public static List<Listener> ReadAll() =>
        [.. Listeners.All().Select(static listener => new Listener(listener.EndPoint, listener.Inode))];

    public bool IsBoundTo(IPAddress address) =>
        (EndPoint.Address.IsIPv4MappedToIPv6 ? EndPoint.Address.MapToIPv4() : EndPoint.Address).Equals(address);

    /// <summary>Whether it may accept connections to the address. The kernel's table omits IPV6_V6ONLY.</summary>
    public bool Covers(IPAddress address) => IsBoundTo(address) || EndPoint.Address.Equals(IPAddress.IPv6Any)
        || (EndPoint.Address.Equals(IPAddress.Any) && address.AddressFamily == EndPoint.AddressFamily);
}

/// <summary>Finds the processes of listeners. It searches <c>/proc</c> only when a new listener appears.</summary>
internal sealed class ListenerOwners
{
    private Dictionary<string, ListenerOwner?> byLink = [];

    /// <summary>The owner of a listener; null if this process may not inspect it.</summary>
    public ListenerOwner? Of(Listener listener, IReadOnlyList<Listener> all)
    {
        if (!byLink.ContainsKey(LinkOf(listener))) byLink = Search(all);
        return byLink[LinkOf(listener)];
    }

    private static string LinkOf(Listener listener) => $"socket:[{listener.Inode}]";

    // A master normally has a lower id than its workers. Process 1 holds the sockets of socket activation.
    private Dictionary<string, ListenerOwner?> Search(IReadOnlyList<Listener> all)
    {
        var owners = all.Select(LinkOf).Distinct().ToDictionary(static link => link, byLink.GetValueOrDefault);
        var wanted = owners.Keys.Where(link => !byLink.ContainsKey(link)).ToHashSet();
        foreach (var process in ProcessTable.Ids().Where(static id => id > 1).Order().TakeWhile(_ => wanted.Count > 0))
        {
            try
            {
                foreach (var link in ProcessTable.OpenFiles(process).Where(wanted.Contains))
                {
                    owners[link] = new ListenerOwner(process, File.ReadAllText($"/proc/{process}/comm").TrimEnd(),
                        File.ReadAllText($"/proc/{process}/cgroup").Split('/', '\n'));
                    wanted.Remove(link);
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException && Shortage.Of(e) is null)
            {
                // The process has exited, or the agent runs in a container without CAP_SYS_PTRACE.
            }
        }

        return owners;
    }
}
