namespace Ha.Core.Driver;

public enum VrrpOwner
{
    /// <summary>No master advertises, and this node may not take over yet.</summary>
    None,
    Local,
    Peer,
}

/// <summary>The result of the VRRP election for a group has changed.</summary>
public sealed class VrrpElected(string group, VrrpOwner owner) : ClusterInput
{
    public string Group { get; } = group;

    public VrrpOwner Owner { get; } = owner;
}
