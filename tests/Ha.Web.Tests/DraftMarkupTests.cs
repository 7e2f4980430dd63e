using System.Text.RegularExpressions;
using Ha.Web.Components.Alerts;
using Ha.Web.Components.Certificates;
using Ha.Web.Components.Services;
using Ha.Web.Components.Users;
using Microsoft.AspNetCore.Components;

namespace Ha.Web.Tests;

/// <summary>Which text fields the forms allow the browser to store.</summary>
public sealed partial class DraftMarkupTests
{
    [Fact]
    public async Task ServiceForm_WithholdsItsRawLines() =>
        Assert.Equal(["service-frontendLines", "service-backendLines"], Ids(await SecretFieldsAsync<ServiceForm>()));

    [Fact]
    public async Task CertificateForm_WithholdsKeysAndCredentials() => Assert.Equal(
        [
            "certificate-pkcs12", "certificate-pem", "certificate-password", "certificate-acme-dnsCredentials",
            "certificate-acme-eabMacKey",
        ],
        Ids(await SecretFieldsAsync<CertificateForm>()));

    [Fact]
    public async Task ReceiverForm_WithholdsItsUrl() =>
        Assert.Contains("type=\"url\"", Assert.Single(await SecretFieldsAsync<ReceiverForm>()));

    [Fact]
    public async Task UserForm_WithholdsThePassword() =>
        Assert.Contains("type=\"password\"", Assert.Single(await SecretFieldsAsync<NewAccountForm>()));

    private static IEnumerable<string> Ids(List<string> fields) =>
        fields.Select(static field => field.Split(" id=\"")[1].Split('"')[0]);

    private static async Task<List<string>> SecretFieldsAsync<TForm>() where TForm : IComponent
    {
        var html = await RenderedPage.OfAsync<TForm>(RenderedPage.Live(SampleCluster.AtRest()));
        Assert.Contains("data-draft=", html);
        return [.. TextField().Matches(html).Select(static field => field.Value)
            .Where(static field => !field.Contains(" data-public", StringComparison.Ordinal))];
    }

    [GeneratedRegex("<(textarea|input(?![^>]*type=\"(checkbox|radio)\"))[^>]*>", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex TextField();
}
