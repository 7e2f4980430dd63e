using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Certificates;
using Ha.Core.Appliance;
using Ha.Core.Compatibility.ProxyManager;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.ProxyManager;

/// <summary>Copies as people make them, and what has no equivalent.</summary>
public sealed class NpmImportTests : IDisposable
{
    private static readonly string[] Shop = ["shop.test"];

    private readonly NpmCopy npm = new();

    public void Dispose() => npm.Dispose();

    [Theory]
    [InlineData("advanced_config = 'auth_request /verify;'")]
    [InlineData("advanced_config = 'include /snippets/authelia.conf;'")]
    [InlineData("advanced_config = 'if ($http_x_key != \"s3cret\") { return 403; }'")]
    [InlineData("advanced_config = 'location /admin { return 302 /; }'")]
    [InlineData("advanced_config = 'ssl_verify_client on; # gzip on;'")]
    [InlineData("advanced_config = 'gzip on; } deny all'")]
    [InlineData("advanced_config = 'real_ip_header CF-Connecting-IP; allow 10.0.0.0/8; deny all;'")]
    [InlineData("""locations = '[{"path":"~ ^/admin","forward_host":"app","forward_port":1}]'""")]
    [InlineData(
        """locations = '[{"path":"/a","forward_host":"app","forward_port":1,"advanced_config":"deny all;"}]'""")]
    [InlineData("""locations = '[{"path":"/a b/","forward_host":"app","forward_port":1}]'""")]
    [InlineData("""locations = '[{"path":'""")]
    [InlineData("access_list_id = 9")]
    [InlineData("access_list_id = 1; insert into access_list (name) values ('empty')")]
    [InlineData("access_list_id = 1; insert into access_list (name) values ('a'); "
        + "insert into access_list_auth values (1, 1, 'two words', 's3cret')")]
    [InlineData("enabled = 1; alter table proxy_host add column openidc_enabled default 1")]
    public void PossibleProtection_ClosesTheSite_AndIsNotQuoted(string change)
    {
        npm.Add("proxy_host", new { domain_names = Shop });
        npm.Execute($"update proxy_host set {change}");

        Assert.DoesNotContain(AssertClosed().Lines, static line => line.Message.Contains("s3cret"));
    }

    [Theory]
    [InlineData("custom/server_proxy.conf", "\uFEFFauth_basic on;\r\n")]
    [InlineData("custom/http_top.conf", "access_by_lua_file /crowdsec.lua;")]
    [InlineData("proxy_host/1.conf", "server { location / { allow 10.0.0.0/8; deny all; } }")]
    public void ProtectionInAFile_ClosesTheSite(string file, string text)
    {
        npm.Add("proxy_host", new { domain_names = Shop });
        npm.Write($"data/nginx/{file}", text);

        AssertClosed();
    }

    [Fact]
    public void Tuning_IsReported_AndLeavesTheSiteOpen()
    {
        npm.Add("proxy_host", new
        {
            domain_names = Shop,
            advanced_config = "# deny all;\nproxy_read_timeout 10m;\n"
                + "add_header X \"a;}\";proxy_set_header Host ${host};",
        });
        npm.Write("data/nginx/custom/http.conf", "map $a $b { default 1; }");
        npm.Write("data/nginx/proxy_host/1.conf", "server { location / { include conf.d/include/proxy.conf; } }");
        npm.Write("data/nginx/proxy_host/7.conf", "server { }");
        var import = npm.Import();

        Assert.True(import.Document.Services is [{ Deny: [], Timeouts.Server: "10min" }]);
        Assert.Equal(["nginx/custom/http.conf", "proxy host 1"], Subjects(import, NpmOutcome.Changed));
        Assert.Contains("nginx/proxy_host/7.conf", Subjects(import, NpmOutcome.Skipped));
    }

    [Fact]
    public void DeletedRowsAreOmitted_AndHostsThatCannotServeArePaused_WithTheirProtection()
    {
        npm.Add("access_list", new { name = "LAN" });
        npm.Add("access_list_client", new { access_list_id = 1, directive = "deny", address = "10.0.0.9" });
        npm.Add("access_list_client", new { access_list_id = 1, directive = "allow", address = "10.0.0.0/8" });
        npm.Add("proxy_host", new { domain_names = Shop, is_deleted = true });
        npm.Add("proxy_host", new { domain_names = Shop, enabled = false });
        npm.Add("proxy_host", new { domain_names = new[] { "b.test" }, meta = new { nginx_online = false } });
        npm.Add("proxy_host", new { domain_names = new[] { "c.test" }, forward_host = "grafana" });
        npm.Add("proxy_host", new { domain_names = new[] { "d.test" }, forward_host = "127.0.0.1" });
        npm.Execute("update proxy_host set access_list_id = 1");
        var document = npm.Import().Document;

        Assert.Equal([1, 0, 0, 1], document.Services!.Value.Select(static service => service.Servers.Length));
        Assert.All(document.Services.Value, static one => Assert.True(one is { Maintenance: true, AccessList: "lan" }));
        Assert.True(document.AccessLists is [{ Access: { Allow: ["10.0.0.0/8"], Deny: ["10.0.0.9"] } }]);
    }

    [Fact]
    public void Stream_BecomesAServiceForEachProtocol()
    {
        npm.Add("stream", new
        {
            incoming_port = 53, forwarding_host = "10.0.0.2", forwarding_port = 5353, tcp_forwarding = true,
            udp_forwarding = true,
        });

        Assert.True(npm.Import().Document.Services is
        [
            { Mode: ServiceMode.Tcp, Servers: [{ Address: "10.0.0.2:5353" }] },
            { Mode: ServiceMode.Forward, Protocol: ForwardedProtocol.Udp, Maintenance: null },
        ]);
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("data/", "")]
    [InlineData("data/database.sqlite", "")]
    [InlineData("data", "mv letsencrypt data")]
    [InlineData("", "mkdir a b && mv data a/_data && mv letsencrypt b/_data")]
    [InlineData("", "rm -r letsencrypt/live")]
    [InlineData("", "ln -sf /missing.pem letsencrypt/live/npm-1/privkey.pem")]
    [InlineData("", "cd letsencrypt/live/npm-1 && rm fullchain.pem && echo ../../archive/x.pem >fullchain.pem")]
    public void UsualLayouts_GiveTheLatestCertificate_WhichGoesOnRenewing(string path, string change)
    {
        npm.Add("proxy_host", new { domain_names = Shop, certificate_id = 1 });
        npm.Add("certificate", new
        {
            provider = "letsencrypt", domain_names = Shop,
            meta = new
            {
                dns_challenge = true, dns_provider = "cloudflare",
                dns_provider_credentials = "# A token\r\ndns_cloudflare_api_token = abc\r\n",
            },
        });
        npm.Issue(1, 9, Shop[0]);
        var latest = npm.Issue(1, 10, Shop[0]);
        Lab.Command.Run(["sh", "-c", $"cd {npm.Root}; {change}"]);

        var certificate = Assert.Single(npm.Import(path).Document.Certificates!.Value);

        Assert.StartsWith(latest[..latest.IndexOf("-----END", StringComparison.Ordinal)], certificate.Pem);
        Assert.True(certificate is
        {
            Source: CertificateSource.Acme, Names: ["shop.test"],
            Acme: { Email: "owner@example.test", DnsProvider: "cloudflare", DnsCredentials: ["CF_DNS_API_TOKEN=abc"] },
        });
    }

    [Fact]
    public void AppliedCertificate_IsServedUntilItsRenewal()
    {
        npm.Add("proxy_host", new { domain_names = Shop, certificate_id = 1 });
        npm.Add("certificate", new { provider = "letsencrypt", domain_names = Shop });
        npm.Issue(1, 1, Shop[0]);
        using var cluster = new CertificateCluster { Now = DateTimeOffset.UtcNow };
        var review = new ApplianceReview(prunes: false);

        var change = cluster.S1.Declared.Plan(npm.Import().Document.Certificates!.Value, [], review);

        Assert.Empty(review.Errors);
        cluster.Sources("s1").Submit(change!);
        Assert.True(cluster.S1.Only is { State: CertificateState.Valid, IsOrdering: false, NextOrder: not null });
    }

    [Theory]
    [InlineData("letsencrypt", "{}", 10_000, CertificateSource.Acme, false)]
    [InlineData("letsencrypt", """{"dns_challenge":true,"dns_provider":"other"}""", 0, CertificateSource.Upload, true)]
    [InlineData("other", "{}", 0, CertificateSource.Upload, true)]
    [InlineData("other", "{}", 10_000, CertificateSource.SelfSigned, false)]
    public void CertificateThatHasExpiredOrCannotRenew_KeepsTheSiteOnTls(
        string provider, string meta, int ageDays, CertificateSource source, bool isKept)
    {
        npm.Add("proxy_host", new { domain_names = Shop, certificate_id = 1 });
        npm.Add("certificate", new { provider, meta, domain_names = Shop });
        npm.Issue(1, 1, Shop[0], ageDays);

        var certificate = Assert.Single(npm.Import().Document.Certificates!.Value);

        Assert.Equal((source, isKept), (certificate.Source, certificate.Pem is not null));
    }

    [Theory]
    [InlineData("rm data/database.sqlite*", ExitCode.Configuration)]
    [InlineData("rm data/database.sqlite*; yes | head -c 9000 >data/database.sqlite", ExitCode.Configuration)]
    [InlineData("cp -r data old", ExitCode.Usage)]
    [InlineData("mkdir -p data/nginx/custom; ln -s /missing data/nginx/custom/server_proxy.conf", ExitCode.Failed)]
    public void UnusableCopy_IsAnError(string change, int code)
    {
        Lab.Command.Run(["sh", "-c", $"cd {npm.Root}; {change}"]);

        Assert.Equal(code, Assert.Throws<CommandException>(() => npm.Import()).Code);
    }

    private static IEnumerable<string> Subjects(NpmImport import, NpmOutcome outcome) =>
        import.Lines.Where(line => line.Outcome == outcome).Select(static line => line.Subject);

    private NpmImport AssertClosed()
    {
        var import = npm.Import();
        Assert.True(import.Document.Services is [{ Hosts: ["shop.test"], Deny: [.., "0.0.0.0/0", "::/0"] }]);
        Assert.Contains("proxy host 1", Subjects(import, NpmOutcome.Closed));
        return import;
    }
}
