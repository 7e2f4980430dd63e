namespace Ha.Core.Catalog;

/// <summary>Shortens the list of objects or paths in a message about a merge.</summary>
public static class NameList
{
    private const int MaxNamed = 8;

    public static Message Of(IReadOnlyList<string> names) => names.Count switch
    {
        0 => MergeMessages.MergeNoChange(),
        <= MaxNamed => MergeMessages.MergeNames(string.Join(", ", names)),
        _ => MergeMessages.MergeMoreNames(string.Join(", ", names.Take(MaxNamed)), names.Count - MaxNamed),
    };
}
