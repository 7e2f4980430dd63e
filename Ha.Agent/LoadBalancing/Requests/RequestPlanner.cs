using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Core.Catalog.UrlRequestMessages;

namespace Ha.Agent.LoadBalancing.Requests;

/// <summary>Decides from the services how a request is sent.</summary>
internal sealed class RequestPlanner(IEnumerable<ServiceDefinition> services)
{
    private readonly List<ServiceListener> listeners = [.. services.SelectMany(ServiceListener.OnTcp)];

    /// <summary>The plan, or why the request could show nothing.</summary>
    public (PlannedRequest? Plan, Message Obstacle) Plan(UrlRequest request)
    {
        var (url, error) = TestedRequest.Read(new(request.Url, request.Client));
        if (url is null) return (null, SentNotRun(error!.Detail));
        var target = new HostPort(request.Address, url.Address.Port);
        var port = listeners.FindAll(listener => listener.Covers(target));
        if (port.Count == 0) return (null, RequestLogMessages.RequestStopped(RequestRule.NoListener));
        var named = port.Find(one => one.Service.Hosts.Contains(url.Address.Host, StringComparer.OrdinalIgnoreCase));
        var listener = named ?? port.Find(IsHttp) ?? port[0];
        var service = listener.Service;
        if (request.Node is null && service.AcceptProxy == true) return (null, SentNeedsProxy());
        if (request.Node is not null && service.Mode == ServiceMode.Forward) return (null, SentForwarded());
        var hasTls = service.Mode == ServiceMode.Passthrough || listener.IsTls;
        return (new PlannedRequest(request, url.UsesTls ?? hasTls, url.UsesTls is not null || IsHttp(listener))
        {
            FirstPort = listener.Address.Port, IsRelayed = !IsHttp(listener),
            Proxy = service.AcceptProxy != true ? null
                : service.TrustedProxies?.Networks.FirstOrDefault()?.Split('/')[0]
                    ?? $"{ProxyHeader.ClientOf(request)}",
        }, Message.None);
    }

    private static bool IsHttp(ServiceListener listener) => listener.Service.Mode is null or ServiceMode.Http;
}
