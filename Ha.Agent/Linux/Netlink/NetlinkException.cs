namespace Ha.Agent.Linux.Netlink;

/// <summary>The kernel's network tables cannot be read or a raw network socket cannot be opened.</summary>
internal sealed class NetlinkException(string message) : Exception(message);
