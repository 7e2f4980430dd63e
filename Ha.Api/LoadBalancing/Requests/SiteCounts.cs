using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>Counts the requests of clients for some sites. Test requests do not count.</summary>
internal sealed class SiteCounts(ImmutableArray<LoggedSite> sites)
{
    private readonly byte[][] services = [.. sites.Select(static site => Encoding.UTF8.GetBytes(site.Service))];
    private readonly long[] counts = new long[sites.Length];

    public ImmutableArray<long> Result => [.. counts];

    public void Add(RequestLine line)
    {
        LoggedRequest? request = null;
        for (var index = 0; index < counts.Length; index++)
        {
            if (line.Service.SequenceEqual(services[index])
                && (request ??= line.Read("", masksQuery: false)) is { IsTest: not true } read
                && Matches(sites[index], read)) counts[index]++;
        }
    }

    private static bool Matches(LoggedSite site, LoggedRequest request)
    {
        var host = (request.Host ?? "").Split(':')[0].TrimEnd('.').ToLowerInvariant();
        return (site.Host is "" || site.Host == host || site.Host == CertificateChoice.WildcardOf(host))
            && (site.Path is "/"
                || $"{request.Path?.Split('?')[0]}/".StartsWith(site.Path, StringComparison.Ordinal));
    }
}
