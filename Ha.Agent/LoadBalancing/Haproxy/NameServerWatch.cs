namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Notices new name servers, which HAProxy reads only when it loads its configuration.</summary>
internal sealed class NameServerWatch
{
    private string? known;

    /// <summary>Whether the running HAProxy may have read other name servers. The caller resets it.</summary>
    public bool HaveChanged { get; set; }

    public void Poll(HaproxySettings of, bool isRunning)
    {
        // An HAProxy that starts later than the next poll reads the new ones.
        HaveChanged &= isRunning;
        if (!of.HasServices) return;
        var current = string.Join('\n', HaproxyFiles.Lines(["/etc/resolv.conf"])
            .Where(static line => line.StartsWith("nameserver", StringComparison.Ordinal)));
        // A file without name servers is being rewritten, and the previous ones are better than none.
        if (current == known || (current.Length == 0 && known is not null)) return;
        HaveChanged |= known is not null && HaproxyFiles.Lines([of.Generated.ServicesFile])
            .Any(static line => line.Trim() == "parse-resolv-conf");
        known = current;
    }
}
