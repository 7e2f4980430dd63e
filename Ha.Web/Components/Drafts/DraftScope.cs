using Ha.Web.Model;

namespace Ha.Web.Components.Drafts;

/// <summary>What the forms of a page need to keep their input across a reload.</summary>
public sealed record DraftScope(Fingerprints Fingerprints)
{
    /// <summary>The forms whose restored input is based on an earlier version, until the user compares them.</summary>
    public HashSet<string> Outdated { get; } = [];
}
