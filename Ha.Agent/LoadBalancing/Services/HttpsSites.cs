using Ha.Agent.Linux.Netlink;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// Adds a site with its default port, and on request with an ACME certificate for its host names. The service is first
/// checked as if the certificate existed, so that a rejected one orders nothing.
/// </summary>
/// <param name="order">Plans the change that creates a certificate, for an actor.</param>
/// <param name="requestsOf">Responds to requests on another view of this node.</param>
internal sealed class HttpsSites(ServiceHost host, ConfigurationEditor editor, ServiceRequests requests,
    Func<NamedCertificate, string, FileChange> order, Func<ServiceHost, ServiceRequests> requestsOf)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50), MaxWait = TimeSpan.FromMinutes(2);

    /// <summary>Responds like <see cref="ServiceRequests"/>, also to a request without ACME settings.</summary>
    public async Task<ControlReply> RespondAsync(ControlRequest control, string actor)
    {
        if (control.Services is not { Action: ServiceAction.Add, Service: { } given } request
            || (request.Acme is null && !HasDefaultPort(given)))
            return await requests.RespondAsync(control, actor);
        var reply = new ControlReply { Id = control.Id };
        try
        {
            if (request is { Restricted: true, Acme: not null })
                throw Rejected(ChangeRejectionKind.Forbidden, RestrictedChanges.Denied("", "ordering a certificate"));
            var service = Complete(request.Acme is null ? given
                : given with { Certificates = [.. given.Certificates.Union([given.Id])] });
            request = request with { Service = service };
            control = control with { Services = request };
            if (request.Acme is not { } acme) return await requests.RespondAsync(control, actor);
            var settings = new CertificateSettings
            {
                Source = CertificateSource.Acme, Names = NamesOf(service), Acme = acme,
            };
            var change = order(new(service.Id, settings), actor);
            using var staged = requestsOf(host with
            {
                Committed = set => host.Committed(set) is not { } content ? null
                    : set == change.Set ? FileEdits.Apply(content, change.Edits) : content,
                // The other nodes do not have the placeholder yet.
                Check = static (_, _) => [],
            });
            if (request.Preview) return await staged.RespondAsync(control, actor);
            RejectedException.ThrowIf(staged.FindRejection(request, control.Confirmation));
            return await requests.RespondAsync(
                control, actor, InstallAsync(change with { IsRehearsed = control.Force != true }));
        }
        catch (RejectedException rejected)
        {
            return reply with { Rejection = rejected.Rejection };
        }
        catch (CertificateException rejected)
        {
            var errors = rejected.Rejection.Errors.Select(static error => error with
            {
                Pointer = error.Pointer switch { "/name" => "/id", "/names" => "/hosts", var other => other },
            });
            return reply with { Rejection = rejected.Rejection with { Errors = [.. errors] } };
        }
        catch (Exception error) when (error is NetlinkException || CertificateStore.IsStorageError(error))
        {
            return reply with { Rejection = Unavailable($"{host.Node} cannot check the request ({error.Message})") };
        }
    }

    private static ImmutableArray<string> NamesOf(ServiceDefinition service) => service.Hosts.IsEmpty
        ? throw Rejected(ChangeRejectionKind.Invalid, new("/hosts", "a certificate needs a host name; add one"))
        : PastedValues.Convert(new ServiceDefinition { Id = service.Id, Hosts = service.Hosts }).Hosts;

    private static RejectedException Rejected(ChangeRejectionKind kind, ProblemError error) =>
        new(new ChangeRejection { Kind = kind, Detail = error.Detail, Errors = [error] });

    private static ChangeRejection Unavailable(string cause) =>
        new() { Kind = ChangeRejectionKind.Unavailable, Detail = $"{cause}; the service was not added, so retry" };

    private static bool HasDefaultPort(ServiceDefinition service) =>
        service is { Listen.IsEmpty: true, Mode: null or ServiceMode.Http or ServiceMode.Passthrough };

    private ServiceDefinition Complete(ServiceDefinition service)
    {
        var port = service is { Certificates.IsEmpty: true, Mode: not ServiceMode.Passthrough }
            ? ServiceListener.HttpPort : ServiceListener.HttpsPort;
        var redirects = service is { Mode: null or ServiceMode.Http, Certificates.IsEmpty: false, PlainHttp: not true };
        return service with
        {
            Listen = service.Listen.IsEmpty ? [$"{new HostPort(OnlyVirtualIp(port), port)}"] : service.Listen,
            RedirectToHttps = service.RedirectToHttps ?? (redirects ? true : null),
        };
    }

    private string OnlyVirtualIp(int port)
    {
        List<string> addresses = [.. new ServiceTopology(editor.Current).VirtualIps.Keys];
        return addresses is [var only] ? only : throw Rejected(ChangeRejectionKind.Invalid, new("/listen",
            $"the cluster has {addresses.Count} virtual IPs; name the one to listen on, such as "
            + new HostPort(addresses.FirstOrDefault("192.168.1.100"), port)));
    }

    // The order itself follows the rollout of the placeholder.
    private async Task<ChangeRejection?> InstallAsync(FileChange change) => change.Edits.IsEmpty ? null
        : host.Submit(change) switch
        {
            Rollout started => await AwaitFailureAsync(started),
            ChangeRejection rejection => rejection,
        };

    private async Task<ChangeRejection?> AwaitFailureAsync(Rollout rollout)
    {
        var began = editor.Clock.GetTimestamp();
        while (rollout.State == RolloutState.Running && editor.Clock.GetElapsedTime(began) < MaxWait)
        {
            await Task.Delay(PollInterval, editor.Clock);
            rollout = host.FindRollout(rollout.Id) ?? rollout;
        }

        return rollout.State == RolloutState.Succeeded ? null
            : Unavailable("the certificate was not installed: "
                + (rollout.Errors is [var error, ..] ? $"{error.Node}: {error.Message}" : "its rollout has not ended"));
    }
}
