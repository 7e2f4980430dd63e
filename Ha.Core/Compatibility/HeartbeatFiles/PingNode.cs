namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// A ping node of ha.cf: a host outside the cluster that responds as long as a node's network works.
/// </summary>
/// <param name="Name">Its name: the address of a <c>ping</c> line as written, or the name of a
/// <c>ping_group</c>.</param>
/// <param name="Addresses">The addresses to ping; it is up when any of them responds. Never empty.</param>
public sealed record PingNode(string Name, ImmutableArray<PingAddress> Addresses);

/// <param name="Host">An IP address, or a name that need not resolve yet.</param>
public sealed record PingAddress(string Host, bool IPv6);
