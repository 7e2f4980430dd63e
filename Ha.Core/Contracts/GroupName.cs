using System.Diagnostics.CodeAnalysis;

namespace Ha.Core.Contracts;

/// <summary>What people call a group. Programs keep getting its id.</summary>
public static class GroupName
{
    // Setup generates this id. Every other id is a user's choice, and is shown as it is.
    private const string WarmHaproxy = "haproxy-clone";

    [return: NotNullIfNotNull(nameof(id))]
    public static string? Of(string? id) => id == WarmHaproxy ? "haproxy" : id;

    /// <summary>The id of the group that a user has named; an unknown name is returned as it is.</summary>
    public static string? Resolve(string? name, IEnumerable<string> ids) =>
        ids.Where(id => Of(id) == name).MinBy(id => id != name) ?? name;
}
