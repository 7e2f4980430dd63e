namespace Ha.Web.Model;

public static class ServicePlan
{
    public static string UrlOf(string id) => $"api/v1/services/{Uri.EscapeDataString(id)}";

    public static string PageOf(string id) => Url.Of("services/show", ("id", id));

    public static ChangePlan Add(ServiceDefinition service) => new(
        $"Add the service {service.Id}?", "Add service", $"The service {service.Id} is live",
        new(HttpMethod.Post, "api/v1/services", service))
    {
        HasForm = true, Evidence = EvidenceOf(service),
        Summary = ServiceSummary.Of(service), Effects = [.. ServiceSummary.Access(service)],
    };

    public static ChangePlan AddWithCertificate(ServiceDefinition service) => Add(service) with
    {
        Request = new(HttpMethod.Post, "api/v1/services?acme=true", service),
        Effects =
        [
            $"Order the certificate {service.Id}. Clients get a placeholder until it is issued.",
            .. ServiceSummary.Access(service with { RedirectToHttps = true }),
        ],
    };

    public static ChangePlan Save(ServiceDefinition service, string tag) => new(
        $"Change the service {service.Id}?", "Apply changes", $"The changes to {service.Id} are live",
        new(HttpMethod.Put, UrlOf(service.Id), service) { IfMatch = tag })
    {
        HasForm = true, Evidence = EvidenceOf(service),
        Summary = ServiceSummary.Of(service), Effects = [.. ServiceSummary.Access(service)],
    };

    public static ChangePlan Remove(string id) => new(
        $"Remove the service {id}?", "Remove service", $"The service {id} was removed",
        new(HttpMethod.Delete, UrlOf(id)))
    {
        Effects = ["Clients can no longer reach it. Its virtual IPs and certificates are kept."],
        IsDestructive = true,
        Evidence = new(UrlOf(id), "", null),
    };

    public static ChangePlan ChangeAddress(AddressChange change) => new(
        $"Give the services of {change.From} the address {change.To}?", "Apply", $"The services listen on {change.To}",
        new(HttpMethod.Post, "api/v1/address-changes", change))
    {
        HasForm = true, IsDestructive = change.CloseOld,
        Effects = [$"The services {(change.CloseOld ? "stop" : "keep")} listening on {change.From}."],
    };

    /// <summary>Gets the preview of a plan, and lets the user confirm it.</summary>
    public static async Task<ChangeOutcome> ReviewAsync(
        ChangePlan plan, ApiReader reader, Func<ChangePlan, Task<ChangeOutcome>> confirm)
    {
        var preview = await reader.SendAsync<ServicePreview>(plan.Request.AsPreview(), CancellationToken.None);
        return preview.Value is null ? new(null, preview.Fault) : await confirm(WithPreview(plan, preview.Value));
    }

    public static ChangePlan WithPreview(ChangePlan plan, ServicePreview preview) => plan with
    {
        Effects = [.. plan.Effects, .. preview.NewVirtualIps.Select(static ip => $"Create the virtual IP {ip}.")],
        // The agent converts what was pasted, such as a URL for a host name.
        Summary = preview.Service is { } stored ? ServiceSummary.Of(stored) : plan.Summary,
        Warnings = preview.Warnings,
        Review = preview.BaseVersion is { } version ? new(version, preview.Risks) : null,
        Servers = preview.Servers,
        Errors = preview.Errors,
        Differences = preview.Lines.IsEmpty ? [] : [new FileDifference { Path = preview.Path, Lines = preview.Lines }],
        Generated = preview.Generated,
    };

    private static Evidence EvidenceOf(ServiceDefinition service) => new(UrlOf(service.Id), "", new { service });
}
