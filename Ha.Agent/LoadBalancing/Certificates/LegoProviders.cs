namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>
/// Finds the DNS providers of a lego by the names of its Go functions. <c>lego dnshelp</c> also lists those that Debian
/// omits, and lego itself rejects one only after it has contacted the authority.
/// </summary>
internal static class LegoProviders
{
    private const int BlockBytes = 64 << 10, Overlap = 128;

    /// <summary>False if that is unknown, as for a wrapper script.</summary>
    public static bool Lacks(string program, string provider)
    {
        var wanted = Encoding.ASCII.GetBytes($"providers/dns/{provider.Replace("-", "")}.NewDNSProvider");
        using var file = File.OpenHandle(program);
        var (buffer, hasProviders) = (new byte[BlockBytes + Overlap], false);
        for (long offset = 0; RandomAccess.Read(file, buffer, offset) is > 0 and var length; offset += BlockBytes)
        {
            var block = buffer.AsSpan(0, length);
            if (block.IndexOf(wanted) >= 0) return false;
            hasProviders |= block.IndexOf(".NewDNSProvider"u8) >= 0;
        }

        return hasProviders;
    }
}
