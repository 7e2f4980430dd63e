using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// The master serves ten sessions at a time, and lets further ones wait. The worker serves its clients all the same.
/// </summary>
internal static class MasterSessions
{
    private const int Limit = 10;
    private const string Connected = "03";

    /// <summary>HAProxy binds the socket under a longer name, which the kernel keeps showing.</summary>
    public static bool AreUsedUp(int master, string socket) => FileErrors.OrDefault(() =>
        File.ReadLines($"/proc/{master}/net/unix").Count(line =>
            line.Split(' ', 8, StringSplitOptions.RemoveEmptyEntries) is [.., Connected, _, var path]
            && path.StartsWith(socket, StringComparison.Ordinal))) >= Limit;
}
