namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>
/// Heartbeat's two resource sets (docs/internals/wire-format.md), relative to one node: the groups that prefer it in
/// haresources, and all others.
/// </summary>
[Flags]
internal enum HeldSets
{
    None = 0,

    /// <summary>The node's own groups.</summary>
    Local = 1,

    /// <summary>The other node's groups.</summary>
    Foreign = 2,

    All = Local | Foreign,
}

internal static class HeldSetsText
{
    /// <summary>The same groups from the other node's perspective.</summary>
    public static HeldSets FromTheOtherSide(this HeldSets sets) => sets switch
    {
        HeldSets.Local => HeldSets.Foreign,
        HeldSets.Foreign => HeldSets.Local,
        HeldSets.None or HeldSets.All => sets,
        _ => throw new System.Diagnostics.UnreachableException($"unknown resource set {(int)sets}"),
    };

    /// <summary>The value of <c>rsc_hold</c>.</summary>
    public static ReadOnlySpan<byte> Word(this HeldSets sets) => sets switch
    {
        HeldSets.None => "none"u8,
        HeldSets.Local => "local"u8,
        HeldSets.Foreign => "foreign"u8,
        HeldSets.All => "all"u8,
        _ => throw new System.Diagnostics.UnreachableException($"unknown resource set {(int)sets}"),
    };

    /// <summary>Reads the value of <c>rsc_hold</c>.</summary>
    public static bool TryRead(ReadOnlySpan<byte> word, out HeldSets sets)
    {
        foreach (var known in (ReadOnlySpan<HeldSets>)[HeldSets.None, HeldSets.Local, HeldSets.Foreign, HeldSets.All])
        {
            sets = known;
            if (word.SequenceEqual(known.Word())) return true;
        }

        sets = HeldSets.None;
        return false;
    }
}
