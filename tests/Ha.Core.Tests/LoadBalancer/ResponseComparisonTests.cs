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
    [InlineData(CertificateValidity.Valid, CertificateValidity.Untrusted, true)]
    [InlineData(CertificateValidity.Untrusted, CertificateValidity.Expired, true)]
    [InlineData(CertificateValidity.Untrusted, CertificateValidity.Valid, false)]
    [InlineData(CertificateValidity.WrongName, CertificateValidity.Expired, false)]
    public void Certificate_MustStayAcceptable(CertificateValidity before, CertificateValidity after, bool isWorse) =>
        Assert.Equal(isWorse,
            IsWorse(Request, Seen("200") with { Certificate = before }, Seen("200") with { Certificate = after }));

    private static RehearsedRequest Request => new("https://a.test/", "192.0.2.1");

    private static bool IsWorse(RehearsedRequest request, UrlObservation before, UrlObservation after) =>
        ResponseComparison.FindWorse(request, before, after) is not null;

    private static UrlObservation Seen(string text) => new()
    {
        Sight = Sight.Served, Status = int.Parse(text[..3]), Location = text.Split(' ').ElementAtOrDefault(2),
        Responder = text.Contains(" H", StringComparison.Ordinal) ? Responder.Haproxy : Responder.Server,
    };
}
