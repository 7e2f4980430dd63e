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
/// <param name="Host">Whether the same ports are open on that node's own address; blind for the observer.</param>
public sealed record NodeSighting(string Resource, string Node, Sight Address, Sight Host)
{
    /// <summary>Whether the node has stopped answering ARP or neighbour discovery. New clients then fail.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnresolved { get; init; }
}
