using Ha.Agent.Administration.Provisioning;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;

namespace Ha.Agent.Tests.Keys;

/// <summary>The texts of authkeys during a renewal of the key.</summary>
public sealed class KeyRenewalTests
{
    private const string Present = "# ours\nauth 3\n3 md5 Hello!\n";

    [Fact]
    public void EachStep_IsReceivedByNodesOfTheStepBefore()
    {
        var texts = AuthKeysText.Renew(Present)!;

        var (old, known, used, alone) = (Read(Present), Read(texts.Known), Read(texts.Used), Read(texts.Alone));
        Assert.Equal(AuthenticationMethod.Md5, known.Active.Method);
        Assert.Equal(AuthenticationMethod.Sha256, used.Active.Method);
        Assert.Equal(used.Active.Id, alone.Active.Id);
        Receives(old, known);
        Receives(known, used);
        Receives(used, alone);
        Assert.Null(alone.Acceptable(3, weaker: true));
        Assert.StartsWith("# ours\nauth 1\n1 sha256 ", texts.Alone, StringComparison.Ordinal);
        Assert.NotEqual(texts.Alone, AuthKeysText.Renew(Present)!.Alone);
    }

    [Fact]
    public void RenewedAgain_TheNumberOfTheOldKeyIsNotUsed()
    {
        var first = AuthKeysText.Renew(Present)!.Alone;

        var second = AuthKeysText.Renew(first)!;

        Assert.Equal(2, Read(second.Alone).Active.Id);
        Receives(Read(second.Known), Read(second.Used));
    }

    private static void Receives(AuthenticationKeys one, AuthenticationKeys other)
    {
        Assert.NotNull(one.Acceptable(other.Active.Id, weaker: true));
        Assert.NotNull(other.Acceptable(one.Active.Id, weaker: true));
    }

    private static AuthenticationKeys Read(string text)
    {
        var findings = new List<ConfigurationFinding>();
        return AuthKeysParser.Parse("authkeys", text, Convert.ToInt32("600", 8), findings)
            ?? throw new InvalidOperationException(string.Join('\n', findings));
    }
}
