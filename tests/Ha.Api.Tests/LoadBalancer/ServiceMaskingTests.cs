using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Api.Access.Masking;
using Ha.Core.Masking;

namespace Ha.Api.Tests.LoadBalancer;

/// <summary>Header values and raw lines in the configuration, its differences and events.</summary>
public sealed class ServiceMaskingTests
{
    private static readonly byte[] Document = Encoding.UTF8.GetBytes(
        $$"""{"services":[{{JsonSerializer.Serialize(SampleLoadBalancer.Shop, HaJson.Default.ServiceDefinition)}}]}""");

    private static readonly SecretMask Mask = new(
        ConfiguredValue.In(JsonNode.Parse(Document)).SelectMany(static value => value.Parts()), [], ScriptIds.None,
        isComplete: true);

    [Fact]
    public void MaskedDocument_HasNoCanary_AndIsRestoredExactly()
    {
        var masked = HiddenSecrets.HideAll(Document).ToJsonString();
        var errors = ImmutableArray.CreateBuilder<ProblemError>();

        var restored = HiddenSecrets.Restore(Encoding.UTF8.GetBytes(masked), Document, errors);

        Assert.DoesNotMatch(CanaryCluster.Marker, masked);
        Assert.Empty(errors);
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(Document), JsonNode.Parse(restored.Span)));
    }

    [Theory]
    [InlineData("X-Site", "X-Other", "/services/0/requestHeaders/0/value")]
    [InlineData("\"backendLines\":[", "\"backendLines\":[\"retries 1\",", "/services/0/backendLines/1")]
    public void MaskWhoseValueIsUncertain_IsRejected(string from, string to, string pointer)
    {
        var edited = HiddenSecrets.HideAll(Document).ToJsonString().Replace(from, to, StringComparison.Ordinal);
        var errors = ImmutableArray.CreateBuilder<ProblemError>();

        HiddenSecrets.Restore(Encoding.UTF8.GetBytes(edited), Document, errors);

        Assert.Equal(pointer, Assert.Single(errors).Pointer);
    }

    [Theory]
    [InlineData("/services/0/requestHeaders/0/value", "\"kanar\"")]
    [InlineData("/services/0/responseHeaders/0", """{"name":"X","value":"kanar"}""")]
    [InlineData("/services/0/backendLines", """["kanar"]""")]
    [InlineData("/services/0", """{"id":"a","frontendLines":["kanar ...""")]
    public void Difference_IsMasked_AlsoWhereAnEventQuotesIt(string pointer, string json)
    {
        Assert.DoesNotMatch(CanaryCluster.Marker, Mask.Apply(new ConfigurationDifference(pointer, null, json)).New!);
        Assert.DoesNotMatch(CanaryCluster.Marker, Mask.Text($"the versions differ: {pointer} is {json} on s2"));
    }

    [Fact]
    public void Message_LosesConfiguredValues_ButNotOrdinaryWords() =>
        Assert.Equal("acl ok, *** and ***", Mask.Text("acl ok, kanarFrontend and kanarRequest"));

    [Fact]
    public void HookCommandsAndTheVrrpPassword_AreMasked_ButNotThePathOfAnExecutable()
    {
        var document = """
            {"roleHooks":[{"id":"a","command":"/etc/keepalived/notify -p kanar1"}],
             "vrrp":{"instances":[{"id":"b","password":"kanar2"}]}}
            """u8;

        Assert.DoesNotMatch(CanaryCluster.Marker, HiddenSecrets.HideAll(document).ToJsonString());
        Assert.DoesNotContain("kanar2", HiddenSecrets.Hide(document).ToJsonString(), StringComparison.Ordinal);
        Assert.Equal(["kanar1", "kanar2"],
            ConfiguredValue.In(JsonNode.Parse(document)).SelectMany(static value => value.Parts()).Distinct());
    }
}
