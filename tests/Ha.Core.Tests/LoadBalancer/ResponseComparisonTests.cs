using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.LoadBalancer;

public sealed class ResponseComparisonTests
{
    // A status, H if HAProxy has made the response, and the target of a redirect.
    [Theory]
    [InlineData("200", "204", StatedChanges.None, false)]
    [InlineData("200", "404", StatedChanges.None, true)]
    [InlineData("404", "404 H", StatedChanges.None, true)]
    [InlineData("200", "421 H", StatedChanges.Access, true)]
    [InlineData("404 H", "503 H", StatedChanges.None, false)]
    [InlineData("404", "200", StatedChanges.None, false)]
    [InlineData("200", "429 H", StatedChanges.None, false)]
    [InlineData("200", "404", StatedChanges.Application, false)]
    [InlineData("200", "502", StatedChanges.Application, true)]
    [InlineData("200", "403 H", StatedChanges.None, true)]
    [InlineData("200", "302 H https://sso.test/", StatedChanges.Access, false)]
    [InlineData("401 H", "200", StatedChanges.None, true)]
    [InlineData("401 H", "503 H", StatedChanges.Access, false)]
    [InlineData("302 H https://sso.test/a", "302 H https://sso.test/b", StatedChanges.None, true)]
    [InlineData("302 S /a", "302 S https://a.test/b", StatedChanges.None, false)]
    [InlineData("302 S /a", "302 S http://a.test:8001/a", StatedChanges.None, true)]
    [InlineData("200", "302 S /login?***", StatedChanges.None, true)]
    [InlineData("200", "302 S /login?***", StatedChanges.Servers, false)]
    [InlineData("200", "302 S http://a.test:8001/", StatedChanges.Servers, true)]
    public void Difference_IsWorse_UnlessTheChangeStatesIt(
        string before, string after, StatedChanges stated, bool isWorse) =>
        Assert.Equal(isWorse, IsWorse(Request with { IsExposed = true, Stated = stated }, Seen(before), Seen(after)));

    [Theory]
    [InlineData("500", false)]
    [InlineData("503 H", false)]
    [InlineData("404 H", true)]
    public void ServiceThatTheChangeLeavesAlone_CountsOnlyForItsRoute(string after, bool isWorse) =>
        Assert.Equal(isWorse, IsWorse(Request, Seen("200"), Seen(after)));

    [Fact]
    public void AuthenticationServerThatDoesNotRespond_IsWorse() => Assert.True(IsWorse(
        Request with { IsExposed = true, Stated = StatedChanges.Access, AsksAuthServer = true },
        Seen("401 H"), Seen("503 H")));

    [Theory]
    [InlineData(CertificateValidity.Valid, CertificateValidity.WrongName, true)]
    [InlineData(CertificateValidity.Untrusted, CertificateValidity.Expired, true)]
    [InlineData(CertificateValidity.Untrusted, CertificateValidity.Valid, false)]
    [InlineData(CertificateValidity.WrongName, CertificateValidity.Expired, false)]
    public void Certificate_MustStayAcceptable(CertificateValidity before, CertificateValidity after, bool isWorse) =>
        Assert.Equal(isWorse,
            IsWorse(Request, Seen("200") with { Certificate = before }, Seen("200") with { Certificate = after }));

    // The issuers from the certificate to the root, each with its key; "trusted" if the node trusts the chain.
    [Theory]
    [InlineData("sub:1 root:1", "sub:2 root:1", false)]
    [InlineData("sub:1", "sub:1 root:1", false)]
    [InlineData("root", "root:1", false)]
    [InlineData("", "", false)]
    [InlineData("root:1", "trusted", false)]
    [InlineData("sub:1 root:1", "sub:1", true)]
    [InlineData("root:1", "root:2", true)]
    [InlineData("root:1", "", true)]
    public void Chain_MustStillLeadToItsRoot_AlsoWithoutHostNames(string before, string after, bool isWorse)
    {
        const CertificateValidity Named = CertificateValidity.Untrusted, ByAddress = CertificateValidity.WrongName;
        Assert.Equal(isWorse, IsWorse(Request, With(before, Named), With(after, Named)));
        Assert.Equal(isWorse,
            IsWorse(Request with { Url = "https://192.0.2.1/" }, With(before, ByAddress), With(after, ByAddress)));

        static UrlObservation With(string chain, CertificateValidity validity) => Seen("200") with
        {
            Certificate = validity,
            Chain = new(chain == "trusted", [.. chain.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(static one => new CertificateIssuer(one.Split(':')[0], one.Split(':').ElementAtOrDefault(1)))]),
        };
    }

    [Theory]
    [InlineData("/login", "https://a.test/login 192.0.2.1")]
    [InlineData("http://A.test/", "http://a.test/ 192.0.2.1")]
    [InlineData("http://x.b.test:81/", "http://x.b.test:81/ 192.0.2.2")]
    [InlineData("http://a.test:82/", "http://a.test:82/ 192.0.2.1")]
    [InlineData("http://elsewhere.test:82/", null)]
    [InlineData("https://a.test:8443/", null)]
    [InlineData("/login?***", null)]
    [InlineData("ftp://a.test:443/", null)]
    [InlineData("http://[", null)]
    public void Redirect_IsFollowedOnlyToAService(string location, string? expected)
    {
        var targets = new RedirectTargets(
        [
            new() { Id = "a", Listen = ["192.0.2.1:443", "192.0.2.1:80"], Hosts = ["a.test"] },
            new() { Id = "b", Listen = ["192.0.2.2:81"], Hosts = ["*.b.test"] },
            new() { Id = "any", Listen = ["192.0.2.1:82"] },
        ]);

        var next = targets.Follow(Request, Seen($"302 S {location}"));

        Assert.Equal(expected, next is null ? null : $"{next.Url} {next.Address}");
    }

    [Theory]
    [InlineData(null, null, null, 6, 3600)]
    [InlineData(ServiceMode.Tcp, "10s", "5min", 30, 300)]
    [InlineData(null, "100ms", "3h", 0.3, 10_800)]
    public void Waits_FollowTheService(ServiceMode? mode, string? interval, string? idle, double checks, int closes)
    {
        var service = new ServiceDefinition
        {
            Id = "a", Mode = mode, Check = new() { Type = ServerCheckType.Tcp, Interval = interval },
            Timeouts = new() { Client = idle },
        };

        Assert.Equal((checks, closes),
            (ServiceTimes.ToPassChecks(service).TotalSeconds, (int)ServiceTimes.ToCloseIdle(service).TotalSeconds));
    }

    [Theory]
    [InlineData("http-request deny", 17, false)]
    [InlineData("http-request deny if { hdr(host) -i S98.test }", 18, true)]
    [InlineData("http-request deny if { hdr_reg(host) ^s98\\. }", 18, true)]
    [InlineData("http-request deny if { hdr(host) -f /etc/hosts.txt }", 100, true)]
    public void RawLine_IsTriedOnASample_AndOnTheServicesThatItMayName(string line, int most, bool isNamed)
    {
        ServiceDefinition[] all = [.. Enumerable.Range(0, 100).Select(static n =>
            new ServiceDefinition { Id = $"s{n}", Listen = ["192.0.2.1:80"], Hosts = [$"s{n}.test"] })];

        var requests = RehearsalPlan.Of([.. all], [all[0] with { FrontendLines = [line] }, .. all[1..]],
            hasUserFiles: false, static _ => false)!.Requests;

        Assert.InRange(requests.Count(static request => request.IsExposed), most - 4, most);
        Assert.Equal(isNamed, requests.Any(static request => request.Url == "http://s98.test/"));
    }

    private static RehearsedRequest Request => new("https://a.test/", "192.0.2.1");

    private static bool IsWorse(RehearsedRequest request, UrlObservation before, UrlObservation after) =>
        ResponseComparison.FindWorse(request, [before], [after]) is not null;

    private static UrlObservation Seen(string text) => new()
    {
        Sight = Sight.Served, Status = int.Parse(text[..3]), Location = text.Split(' ').ElementAtOrDefault(2),
        Responder = text.Contains(" H", StringComparison.Ordinal) ? Responder.Haproxy : Responder.Server,
    };
}
