namespace Ha.Core.Catalog;

/// <summary>Reads the catalog's data from an event. One that an early release has stored has only a text.</summary>
public static class EventFacts
{
    /// <summary>Whether the event's message comes from the catalog entry with this method name.</summary>
    public static bool Is(this ClusterEvent happened, string entry) =>
        happened.Fact(Message.CodeKey) == Message.CodeOf(entry);

    /// <summary>Whether a fact names the nested message of the catalog entry with this method name.</summary>
    public static bool Has(this ClusterEvent happened, string fact, string entry) =>
        happened.Fact(fact) == Message.CodeOf(entry);

    public static string? Fact(this ClusterEvent happened, string name) => happened.Data.GetValueOrDefault(name);
}
