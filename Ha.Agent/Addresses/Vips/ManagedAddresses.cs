namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The configured virtual IPs. The main loop replaces these collections, and the keeper's thread reads them.
/// </summary>
internal sealed class ManagedAddresses
{
    public ManagedAddress[] All { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); } = [];

    /// <summary>The ids of those that are removed if they appear without a start.</summary>
    public HashSet<string> Guarded { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); } = [];

    public bool IsHostAddress(IPAddress address) => !Array.Exists(All, vip => vip.Settings.Address.Equals(address));

    public bool IsManaged(ReadOnlyMemory<byte> address)
    {
        Span<byte> own = stackalloc byte[16];
        foreach (var vip in All)
        {
            if (vip.Phase != AddressPhase.Unknown && vip.Settings.Address.TryWriteBytes(own, out var length)
                && address.Span.SequenceEqual(own[..length])) return true;
        }

        return false;
    }
}
