using Ha.Core.Configuration.Versions;

namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class WitnessDocumentTests
{
    private const string Key = "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff";

    [Theory]
    [InlineData("192.168.1.9", "192.168.1.9:8694")]
    [InlineData("W1.example.com:900", "w1.example.com:900")]
    [InlineData("fd00::9", "[fd00::9]:8694")]
    [InlineData("[fd00::9]", "[fd00::9]:8694")]
    [InlineData("[fd00::9]:900", "[fd00::9]:900")]
    public void Witness_IsAnArbiterWithALeaseOfTwoSeconds(string address, string endpoint)
    {
        var safety = Documents.Read(With(address)).Active!.Safety;

        Assert.Equal((true, endpoint, 2.0), (safety.HasArbiter, safety.Witness, safety.ArbiterLease.TotalSeconds));
    }

    [Theory]
    [InlineData("https://w1")]
    [InlineData("w1:0")]
    [InlineData("192.168.1.300")]
    public void InvalidAddress_IsReported(string address) =>
        Documents.AssertError(With(address), "/fencing/witness/address");

    [Fact]
    public void MaskedKey_ShortLease_AndEtcdAsWell_AreRejected()
    {
        Documents.AssertError(With("w1", key: "***"), "/fencing/witness/sharedKey");
        Documents.AssertError(With("w1", members: ",\"lease\":\"1s\""), "/fencing/witness/lease");
        Documents.AssertError(With("w1", others: ",\"arbiter\":{\"endpoints\":[\"http://e\"]}"), "/fencing/witness");
    }

    [Fact]
    public void Differences_NeverShowTheKey()
    {
        string[] versions = [Documents.With("a", "\"options\":{}"), With("w1"), With("w1", new string('f', 64))];

        var changes = versions.Zip(versions.Skip(1),
            static (before, after) => ConfigurationDiff.Between(Documents.Good(before), Documents.Good(after)));

        Assert.DoesNotContain(Key, string.Join(' ', changes.SelectMany(static step => step)), StringComparison.Ordinal);
    }

    private static string With(string address, string key = Key, string members = "", string others = "") =>
        Documents.With("a",
            $"\"fencing\":{{\"witness\":{{\"address\":\"{address}\",\"sharedKey\":\"{key}\"{members}}}{others}}}");
}
