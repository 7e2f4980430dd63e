using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Cluster.Operations;
using Ha.Api.Rest.Documentation;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Microsoft.Net.Http.Headers;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>Managed certificates. Private keys, passwords and DNS credentials are write-only.</summary>
internal static class CertificateEndpoints
{
    public static readonly ControlRequest ListRequest =
        AgentQueues.Request(new CertificateRequestMessage { Action = CertificateAction.List });

    private static readonly KnownParameter Preview =
        new("preview", "Validate the settings, change nothing, and return 200 with warnings.", ["true", "false"]);

    public static void MapCertificates(this RouteGroupBuilder api)
    {
        var routes = api.MapGroup("").WithTags("Certificates").NeedForChanges(Right.Configure);
        routes.MapGet("/certificates", ListAsync).WithName("listCertificates").WithSummary("List certificates")
            .WithDescription(
                "Returns the names, issuer, expiry and users of each certificate. Without the permission " +
                "'configure', the cause of a failed ACME order is masked.")
            .Produces<Page<ManagedCertificate>>();
        routes.MapGet("/certificates/{name}", GetAsync).WithName("getCertificate").WithSummary("Get a certificate")
            .WithDescription("Returns one item of listCertificates. No endpoint returns the private key.")
            .Produces<ManagedCertificate>();
        routes.MapPut("/certificates/{name}", PutAsync).WithName("putCertificate")
            .WithSummary("Create or replace a certificate")
            .WithMetadata(new AcceptsResponse(typeof(ManagedCertificate)))
            .WithDescription(
                "Uploads a certificate, creates a self-signed one, or orders one by ACME. The order starts after " +
                "the rollout: poll getCertificate until 'isOrdering' is false, then check 'problem'. Settings that " +
                "describe the stored certificate change nothing.")
            .StartsRollout(Preview).WithMetadata(new BodyLimit(LoadBalancerRoutes.MaxBodyBytes),
                new AlternativeResponse(typeof(CertificatePreview)),
                new KnownHeader(HeaderNames.IfNoneMatch, "With *, an existing certificate is not replaced (409)."));
        routes.MapDelete("/certificates/{name}", RemoveAsync).WithName("deleteCertificate")
            .WithSummary("Delete a certificate")
            .WithDescription("Removes the certificate from all nodes. Returns 409 while it is in use.")
            .StartsRollout();
        routes.MapPost("/certificates/{name}/renew", RenewAsync).WithName("renewCertificate")
            .WithSummary("Renew a certificate")
            .WithDescription("Requests an ACME order ahead of its schedule, or signs a self-signed certificate again.")
            .StartsRollout();
        routes.MapGet("/dns-providers", ListProvidersAsync).WithName("listDnsProviders")
            .WithSummary("List DNS providers")
            .WithDescription("Returns the providers that this node can use for the DNS challenge, without 'fields'.")
            .Need(Right.Configure).WithProblems(ProblemType.Conflict).Produces<Page<DnsProvider>>();
        routes.MapGet("/dns-providers/{code}", GetProviderAsync).WithName("getDnsProvider")
            .WithSummary("Get a DNS provider")
            .WithDescription("Returns the variables that the provider takes in 'dnsCredentials'.")
            .Need(Right.Configure).WithProblems(ProblemType.Conflict).Produces<DnsProvider>();
        routes.MapPut("/dashboard-certificate", SelectAsync).WithName("setDashboardCertificate")
            .WithSummary("Select the dashboard certificate")
            .WithDescription(
                "The dashboard and the API serve this certificate for its names. Without 'name', each node serves " +
                "only its own certificate.")
            .StartsRollout();
    }

    private static async Task<IResult> ListAsync(AgentQueues agent, CancellationToken cancel)
    {
        var reply = await agent.ReadAsync(ListRequest, cancel);
        return reply.ToPage(reply.Certificates);
    }

    private static async Task<IResult> GetAsync(string name, AgentQueues agent, CancellationToken cancel)
    {
        var reply = await agent.ReadAsync(ListRequest, cancel);
        if (reply.Certificates is not { } certificates) return AgentQueues.ProblemOf(reply);
        return certificates.FirstOrDefault(certificate => certificate.Name == name) is { } found
            ? TypedResults.Ok(found)
            : new ProblemResult(ProblemType.NotFound, $"Certificate '{name}' does not exist.");
    }

    private static async Task<IResult> ListProvidersAsync(AgentQueues agent, CancellationToken cancel)
    {
        var reply = await ReadProvidersAsync(agent, code: null, cancel);
        return reply.ToPage(reply.DnsProviders);
    }

    private static async Task<IResult> GetProviderAsync(string code, AgentQueues agent, CancellationToken cancel)
    {
        var reply = await ReadProvidersAsync(agent, code, cancel);
        return reply.DnsProviders is [var provider] ? TypedResults.Ok(provider) : AgentQueues.ProblemOf(reply);
    }

    private static Task<ControlReply> ReadProvidersAsync(AgentQueues agent, string? code, CancellationToken cancel) =>
        agent.ReadAsync(
            AgentQueues.Request(new CertificateRequestMessage { Action = CertificateAction.DnsProviders, Name = code }),
            cancel);

    private static async Task<IResult> PutAsync(string name, CertificateSettings settings, string? preview,
        [AsParameters] ChangeQuery query, AgentQueues agent, ChangeSender changes, HttpContext context)
    {
        var request = new CertificateRequestMessage
        {
            Action = preview == "true" ? CertificateAction.Preview
                : context.Request.Headers.IfNoneMatch.Count > 0 ? CertificateAction.Add : CertificateAction.Put,
            Name = name, Settings = settings,
        };
        if (request.Action != CertificateAction.Preview) return await SendAsync(request, query, changes, context);
        AuditNote.Of(context).IsDryRun = true;
        if (context.Request.Headers.IfNoneMatch.Count > 0 && (await agent.ReadAsync(
                AgentQueues.Request(new CertificateRequestMessage { Action = CertificateAction.List }),
                context.RequestAborted)).Certificates?.Any(known => known.Name == name) == true)
        {
            var taken = $"The certificate {name} already exists. Replace it, or use another name.";
            return new ProblemResult(ProblemType.Conflict, taken) { Errors = [new("/name", taken)] };
        }

        var reply = await agent.DryRunAsync(AgentQueues.Request(request), context.RequestAborted);
        return reply.CertificatePreview is { } result ? TypedResults.Ok(result) : AgentQueues.ProblemOf(reply);
    }

    private static Task<IResult> RemoveAsync(
        string name, [AsParameters] ChangeQuery query, ChangeSender changes, HttpContext context) =>
        SendAsync(new() { Action = CertificateAction.Remove, Name = name }, query, changes, context);

    private static Task<IResult> RenewAsync(
        string name, [AsParameters] ChangeQuery query, ChangeSender changes, HttpContext context) =>
        SendAsync(new() { Action = CertificateAction.Renew, Name = name }, query, changes, context);

    private static Task<IResult> SelectAsync(
        DashboardCertificate selected, [AsParameters] ChangeQuery query, ChangeSender changes, HttpContext context) =>
        SendAsync(new() { Action = CertificateAction.UseForDashboard, Name = selected.Name }, query, changes, context);

    private static Task<IResult> SendAsync(
        CertificateRequestMessage request, ChangeQuery query, ChangeSender changes, HttpContext context)
    {
        ChangeAudit.Describe(AuditNote.Of(context), request);
        return changes.SendAsync(context, AgentQueues.Request(request with { Reason = query.Reason }), query);
    }
}
