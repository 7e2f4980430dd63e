namespace Ha.Web.Security;

/// <summary>
/// The dashboards that a browser can fail over to: the hosts of the other APIs, with this dashboard's port. They are
/// not needed under another host name, such as the virtual IP, which fails over by itself.
/// </summary>
internal sealed class OtherDashboards(ImmutableArray<Uri> apis)
{
    /// <summary>Identifies this run of ha-web. A page must reload when another instance responds.</summary>
    public static string Instance { get; } = Guid.NewGuid().ToString("N");

    /// <summary>The header that carries <see cref="Instance"/>.</summary>
    public const string InstanceHeader = "Ha-Web-Instance";

    /// <summary>Their origins. Only the scheme and port come from the request.</summary>
    public ImmutableArray<string> Of(HttpRequest request)
    {
        var own = request.Host.Host;
        var port = request.Host.Port is { } given ? $":{given}" : "";
        return !apis.Any(api => IsSame(api.Host, own)) ? []
            : [.. apis.Select(api => api.Host).Where(host => !IsSame(host, own))
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .Select(host => $"{request.Scheme}://{host}{port}")];
    }

    /// <summary>The API beside a dashboard. Every node runs it on the same port.</summary>
    public Uri ApiOn(string host) => new UriBuilder(apis[0]) { Host = host }.Uri;

    private static bool IsSame(string one, string other) =>
        string.Equals(one, other, StringComparison.OrdinalIgnoreCase);
}
