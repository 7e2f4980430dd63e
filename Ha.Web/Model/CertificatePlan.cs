namespace Ha.Web.Model;

public static class CertificatePlan
{
    public static string UrlOf(string name) => $"api/v1/certificates/{Uri.EscapeDataString(name)}";

    public static ChangePlan Save(string name, CertificateSettings settings, bool isNew) => new(
        $"{(isNew ? "Add" : "Replace")} the certificate {name}?", isNew ? "Add certificate" : "Replace certificate",
        $"The certificate {name} is {(settings.Source == CertificateSource.Acme ? "being ordered" : "installed")}",
        new(HttpMethod.Put, UrlOf(name), settings) { IsCreation = isNew })
    {
        HasForm = true,
        Evidence = new("api/v1/certificates", "items", new { name, settings.Source }),
        Effects = settings.Source switch
        {
            CertificateSource.Upload => ["Install the certificate and its private key on all nodes."],
            CertificateSource.SelfSigned =>
                [$"Sign a certificate for {FormText.Join(settings.Names)}.", "Browsers do not trust it by default."],
            CertificateSource.Acme =>
            [
                $"Order a certificate for {FormText.Join(settings.Names)} from "
                    + $"{settings.Acme?.Directory ?? "Let's Encrypt"}, and renew it automatically.",
                isNew ? "Services can use it at once. They serve a self-signed placeholder until it is issued."
                    : "Services switch to the new certificate when it is issued.",
            ],
        },
    };

    /// <summary>Validates the settings, and opens the review unless they are rejected.</summary>
    public static async Task<ChangeOutcome> ReviewAsync(
        ChangePlan plan, ApiReader reader, Func<ChangePlan, Task<ChangeOutcome>> review)
    {
        var preview = await reader.SendAsync<CertificatePreview>(plan.Request.AsPreview(), CancellationToken.None);
        return preview.Value is null ? new(null, preview.Fault)
            : await review(plan with { Warnings = preview.Value.Warnings });
    }

    public static ChangePlan Renew(ManagedCertificate certificate)
    {
        var (name, isAcme) = (certificate.Name, certificate.Source == CertificateSource.Acme);
        return new($"Renew the certificate {name}?", "Renew",
            $"The certificate {name} {(isAcme ? "is being ordered" : "was renewed")}",
            new(HttpMethod.Post, $"{UrlOf(name)}/renew"))
        {
            Effects =
            [
                isAcme ? "Order it now. Authorities limit how often the same names can be ordered."
                    : "Sign it again. Clients that trust only the current certificate must accept the new one.",
            ],
        };
    }

    public static ChangePlan Remove(string name) => new(
        $"Remove the certificate {name}?", "Remove certificate", $"The certificate {name} was removed",
        new(HttpMethod.Delete, UrlOf(name)))
    {
        Effects = ["Delete the certificate and its private key on all nodes."],
        IsDestructive = true,
    };

    public static ChangePlan ToggleDashboard(ManagedCertificate certificate) => new(
        $"{(certificate.IsDashboard ? "Stop using" : "Use")} {certificate.Name} for the dashboard?", "Apply",
        "The dashboard's certificate was changed",
        new(HttpMethod.Put, "api/v1/dashboard-certificate",
            new DashboardCertificate { Name = certificate.IsDashboard ? null : certificate.Name }))
    {
        Effects = certificate.IsDashboard ? ["The dashboard and the API serve only each node's own certificate."] :
        [
            $"The dashboard and the API serve it for {FormText.Join(certificate.Names)}.",
            "Other names keep each node's own certificate.",
        ],
    };
}
