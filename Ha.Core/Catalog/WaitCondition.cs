namespace Ha.Core.Catalog;

/// <summary>A precondition that a resource lacks on a node, and that can come true without the cluster.</summary>
/// <param name="Subject">The interface, hardware address, file or service that it concerns; may be empty.</param>
/// <param name="Description">A phrase that follows "s1 is waiting for ".</param>
public sealed record WaitCondition(WaitKind Kind, string Subject, Message Description)
{
    public static WaitCondition None { get; } = new(WaitKind.None, "", Message.None);

    public bool IsNone => Kind == WaitKind.None;

    public override string ToString() => Description.Text;
}

/// <summary>The kinds of <see cref="WaitCondition"/>.</summary>
public enum WaitKind
{
    None,

    /// <summary>An interface is missing, down or without carrier.</summary>
    Interface,

    /// <summary>The node lacks a route to the network of a virtual IP, or its own address in it.</summary>
    Network,

    /// <summary>Another host uses the virtual IP. The subject is that host's hardware address.</summary>
    AddressInUse,

    File,

    ValidConfiguration,

    SystemResource,

    /// <summary>The kernel or a service on the node does not respond.</summary>
    Service,
}
