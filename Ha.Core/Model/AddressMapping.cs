namespace Ha.Core.Model;

/// <summary>The owner of a virtual IP, as one node sees it on the shared link.</summary>
/// <param name="Resource">Resource id of the virtual IP.</param>
/// <param name="Hardware">The owner's MAC address, as <c>02:00:00:00:00:01</c>. Empty if no host responds; null if this
/// node cannot see the link.</param>
public sealed record AddressMapping(string Resource, string? Hardware, bool IsOwn);
