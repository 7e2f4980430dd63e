using System.Text.Json.Nodes;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Primitives;

namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class CloudDocumentTests
{
    private const string Hetzner = "driver=hetzner token=canary instance.s1=1 instance.s2=2";
    private const string ElasticIp = "driver=aws-eip region=eu-central-1 instance.s1=i-1 instance.s2=i-2";
    private const string Script = "driver=script path=/usr/local/sbin/move";

    [Theory]
    [InlineData(Hetzner)]
    [InlineData(ElasticIp + " access_key_id=a secret_access_key=b")]
    [InlineData(ElasticIp + " driver=aws-route route_tables=rtb-1,rtb-2")]
    [InlineData(Script + " nat=true interval=60")]
    public void CompleteSettings_HaveNoFinding(string settings) =>
        Assert.Empty(Documents.Read(With(settings)).Findings);

    [Theory]
    [InlineData("driver=azure", "")]
    [InlineData("driver=hetzner instance.s1=1 instance.s2=2", "")]
    [InlineData(ElasticIp + " access_key_id=a", "")]
    [InlineData(Hetzner + " region=fsn1", "/region")]
    [InlineData(Hetzner + " instance.s2=s2", "/instance.s2")]
    [InlineData(Hetzner + " address=203.0.113.10/32", "/address")]
    [InlineData(Hetzner + " endpoint=file:///etc", "/endpoint")]
    [InlineData(Hetzner + " token=a\ndriver=script", "/token")]
    [InlineData(ElasticIp + " region=example.org/", "/region")]
    [InlineData(ElasticIp + " address=2001:db8::1", "/address")]
    [InlineData(Script + " path=move", "/path")]
    [InlineData(Script + " interval=0", "/interval")]
    public void InvalidSetting_IsReported(string settings, string pointer) =>
        Documents.AssertError(With(settings), "/resources/0/parameters" + pointer);

    [Theory]
    [InlineData("driver=hetzner token=a instance.s1=1")]
    [InlineData(Hetzner + " endpoint=http://192.0.2.1/v1")]
    public void MissingInstance_OrEndpointWithoutTls_IsAWarning(string settings) =>
        Assert.Equal(FindingSeverity.Warning, Assert.Single(Documents.Read(With(settings)).Findings).Severity);

    [Fact]
    public void Differences_NeverShowTheCredentials()
    {
        var changes = ConfigurationDiff.Between(Documents.Good(With(Hetzner)),
            Documents.Good(With(ElasticIp + " access_key_id=canary secret_access_key=canary")));

        Assert.DoesNotContain("canary", string.Concat(changes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Hetzner, false)]
    [InlineData(ElasticIp, true)]
    [InlineData(Script + " nat=true", true)]
    public void AddressIsTranslated_IfTheProviderUsesNat(string settings, bool isTranslated) => Assert.Equal(
        isTranslated, new ServiceTopology(Documents.Good(With(settings))).TranslatedAddresses.Contains("203.0.113.10"));

    [Theory]
    [InlineData("", false, FindingSeverity.Error)]
    [InlineData("", true, FindingSeverity.Warning)]
    [InlineData(" instance.s1=eni-1 instance.s2=eni-2", false, null)]
    public void SecondElasticIp_NeedsItsOwnInterfaces(string targets, bool isStored, FindingSeverity? severity)
    {
        var document = JsonNode.Parse(With(ElasticIp))!;
        var second = JsonNode.Parse(With($"{ElasticIp} address=203.0.113.11{targets}"))!["resources"]![0]!.DeepClone();
        second["id"] = "second";
        document["resources"]!.AsArray().Add(second);

        var reading = ConfigurationReader.Read(
            System.Text.Encoding.UTF8.GetBytes($"{document}"), Documents.Facts with { HeldBefore = isStored });

        Assert.Equal(severity, reading.Findings.SingleOrDefault()?.Severity);
    }

    private static string With(string settings)
    {
        var parameters = new JsonObject { ["address"] = "203.0.113.10" };
        foreach (var pair in settings.Split(' ').Select(static one => one.Split('=', 2))) parameters[pair[0]] = pair[1];
        return $$"""{ "resources": [ { "id": "cloud", "type": "builtin:cloud-ip", "parameters": {{parameters}} } ] }""";
    }
}
