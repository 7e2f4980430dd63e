using Microsoft.Playwright;

namespace Ha.Web.Tests;

public sealed class CertificatesPageTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    [Fact]
    public async Task AcmeOrder_NeedsTheTermsAndSendsThePrivateAuthority()
    {
        await StartAsync("/certificates/new");
        await Page.FillAsync("#certificate-name", "all");
        await Page.FillAsync("#certificate-names", "example.com, *.example.com");
        await Page.FillAsync("#certificate-acme-email", "ops@example.com");
        await Page.SelectOptionAsync("#certificate-acme-challenge", "dns");
        await Page.SelectOptionAsync("#certificate-acme-dnsProvider", "rfc2136");
        await Page.FillAsync("#certificate-acme-variables-TOKEN", "t");
        await Page.ClickAsync("#section-dns summary");
        await Page.FillAsync("#certificate-acme-dnsCredentials", "A=1\nB=x, y\n");
        await Page.ClickAsync("#section-authority summary");
        await Page.FillAsync("#certificate-acme-directory", "https://ca.test/dir");
        await Page.FillAsync("#certificate-acme-directoryCa", "root");
        await Page.FillAsync("#certificate-acme-eabKeyId", "team");
        await Page.FillAsync("#certificate-acme-eabMacKey", "key");
        await Page.ClickAsync("#certificate-save");
        await AssertUsableAsync("certificate acme", "#certificate-acme-acceptTerms-error");

        await Page.CheckAsync("#certificate-acme-acceptTerms");
        await Page.ClickAsync("#certificate-save");
        var change = await ApplyAsync();

        var acme = change.As<CertificateSettings>().Acme!;
        Assert.Equal(("PUT /api/v1/certificates/all", "*"), (change.Request, change.Precondition));
        Assert.Equal(("https://ca.test/dir", "root"), (acme.Directory, acme.DirectoryCa));
        Assert.Equal(("team", "key"), (acme.EabKeyId, acme.EabMacKey));
        Assert.Equal(["TOKEN=t", "A=1", "B=x, y"], acme.DnsCredentials.ToList());
    }

    [Fact]
    public async Task UploadWithAWrongPassword_KeepsTheFile()
    {
        byte[] archive = [0x30, 0x82, 0, 0xff];
        Balancer.Rejection = FakeApi.Problem(422, "Invalid", "", new ProblemError("/password", "wrong password"));
        await StartAsync("/certificates/new");
        await Page.CheckAsync("#source-upload");
        await Page.FillAsync("#certificate-name", "own");
        await Page.SetInputFilesAsync("#certificate-pkcs12",
            new FilePayload { Name = "own.p12", MimeType = "application/x-pkcs12", Buffer = archive });
        await Page.ClickAsync("#certificate-save");
        await Expect("#certificate-password").ToBeFocusedAsync();
        await AssertUsableAsync("certificate upload", "#certificate-password-error");

        Balancer.Rejection = null;
        await Page.FillAsync("#certificate-password", " secret ");
        await Page.Keyboard.PressAsync("Enter");

        var settings = (await ApplyAsync()).As<CertificateSettings>();
        Assert.Equal(archive, settings.Pkcs12);
        Assert.Equal(" secret ", settings.Password);
    }

    [Fact]
    public async Task List_RenewsSelectsAndRemovesOnlyUnusedCertificates()
    {
        await StartAsync("/certificates");
        await Page.ClickAsync("#manage-certificate-blog");
        await Page.ClickAsync("#certificate-renew");
        Assert.Equal("POST /api/v1/certificates/blog/renew", (await ApplyAsync()).Request);
        await Page.ClickAsync("#certificate-dashboard");
        Assert.Equal("blog", (await ApplyAsync()).As<DashboardCertificate>().Name);
        await Page.ClickAsync("#certificate-remove");
        Assert.Equal("DELETE /api/v1/certificates/blog", (await ApplyAsync()).Request);

        await Page.ClickAsync("#manage-certificate-shop");
        await AssertUsableAsync("certificates", "#certificate-remove:disabled");
    }
}
