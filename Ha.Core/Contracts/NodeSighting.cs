namespace Ha.Core.Contracts;

/// <summary>What a client would get, as a node has measured it.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<Sight>))]
public enum Sight
{
    /// <summary>The observer has no result, or no evidence that its own network works.</summary>
    Blind = 0,

    /// <summary>The client is served.</summary>
    Served = 1,

    /// <summary>The client is not served, although the observer's network works.</summary>
    Failed = 2,
}

/// <summary>What one node sees of a node, on the link of one virtual IP.</summary>
/// <param name="Resource">The virtual IP.</param>
/// <param name="Node">The observed node. The observer itself stands for the responses that leave its host.</param>
/// <param name="Address">Whether the virtual IP accepts connections on that node; blind if it is not there.</param>
/// <param name="Host">Whether any of its ports passes that node's firewall; blind for the observer.</param>
public sealed record NodeSighting(string Resource, string Node, Sight Address, Sight Host)
{
    /// <summary>
    /// Whether the node has stopped answering ARP or neighbour discovery. New clients then fail. For the observer,
    /// whether it has lost its own address.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnresolved { get; init; }

    /// <summary>The ports that do not pass the node's firewall, in order. Null while any port has no result.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<int>? ClosedPorts { get; init; }

    /// <summary>Compares the ports by their numbers.</summary>
    public bool Equals(NodeSighting? other) => other is not null
        && (Resource, Node, Address, Host, IsUnresolved, ClosedPorts is null)
        == (other.Resource, other.Node, other.Address, other.Host, other.IsUnresolved, other.ClosedPorts is null)
        && (ClosedPorts ?? []).AsSpan().SequenceEqual((other.ClosedPorts ?? []).AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode() => (Resource, Node, Address, Host).GetHashCode();
}
