namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// <c>ucast IF NAME</c> whose name does not resolve yet: a <see cref="UnicastMedium"/> as soon as it does. Until then
/// nothing can be sent over it.
/// </summary>
/// <param name="Interface">Interface that packets leave by and are accepted on.</param>
/// <param name="IPv6">True for <c>ucast6</c>: the name is to resolve to an IPv6 address.</param>
public sealed record NamedPeerMedium(string Interface, string PeerName, bool IPv6, int Port)
    : MediumDefinition(Interface)
{
    public override string ToString() => $"{(IPv6 ? "ucast6" : "ucast")} {Interface} {PeerName}";
}
