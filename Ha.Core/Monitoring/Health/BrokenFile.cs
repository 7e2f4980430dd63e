namespace Ha.Core.Monitoring.Health;

/// <summary>Extracts the file and line from the output of <c>haproxy -c</c>, so that they come first.</summary>
internal static class BrokenFile
{
    private const string Parsing = "parsing [";

    /// <summary>
    /// <c>… parsing [/etc/haproxy/haproxy.cfg:24] : unknown keyword 'bnd'.</c> becomes <c>line 24 of
    /// /etc/haproxy/haproxy.cfg: unknown keyword 'bnd'</c>. Other text is unchanged.
    /// </summary>
    public static string Of(string problem)
    {
        var text = FailoverCandidates.OneLine(problem).Trim().TrimEnd('.');
        var begin = text.IndexOf(Parsing, StringComparison.Ordinal);
        if (begin < 0) return text;
        var place = text[(begin + Parsing.Length)..];
        var end = place.IndexOf(']', StringComparison.Ordinal);
        var colon = end < 0 ? -1 : place.LastIndexOf(':', end);
        if (colon < 0) return text;
        return $"line {place[(colon + 1)..end]} of {place[..colon]}: {place[(end + 1)..].TrimStart(' ', ':')}";
    }
}
