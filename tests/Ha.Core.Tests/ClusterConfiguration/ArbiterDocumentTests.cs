using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>The arbiter in a document.</summary>
public class ArbiterDocumentTests
{
    private static string With(string members) =>
        Documents.With("a", $"\"fencing\":{{\"arbiter\":{{\"endpoints\":[\"https://w1:2379\"]{members}}}}}");

    [Theory]
    [InlineData(",\"certificate\":\"/a.pem\"", "/fencing/arbiter/certificate", "add `key`")]
    [InlineData(",\"key\":\"/a.key\"", "/fencing/arbiter/key", "add `certificate`")]
    [InlineData(",\"ca\":\"ca.pem\"", "/fencing/arbiter/ca", "ca.pem")]
    [InlineData(",\"name\":\"web/north\"", "/fencing/arbiter/name", "web/north")]
    public void InvalidField_IsReported(string members, string pointer, string term) =>
        Documents.AssertError(With(members), pointer, term);

    [Fact]
    public void CertificatesWithoutEncryption_ProtectNothing() => Documents.AssertError(
        With(",\"ca\":\"/ca.pem\"").Replace("https", "http", StringComparison.Ordinal),
        "/fencing/arbiter/endpoints", "[http://w1:2379]", "`https://`");

    [Fact]
    public void ThreeNodes_TheMajorityDecides_AndTheArbiterIsNotUsed()
    {
        var fencing = new ConfiguredFencing { Arbiter = new() { Endpoints = ["https://w1:2379"] } };
        Assert.True(FencingCompiler.Compile(fencing, 2).HasArbiter);
        Assert.False(FencingCompiler.Compile(fencing, 3).HasArbiter);
    }
}
