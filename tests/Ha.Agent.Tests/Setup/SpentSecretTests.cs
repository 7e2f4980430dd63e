using Ha.Agent.Commands.Setup;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Setup;

public sealed class SpentSecretTests
{
    [Fact]
    public void Secret_IsSpentForEachMemberAlone_AndANewOneAdmitsItAgain()
    {
        using var state = new TemporaryFolder();
        SetupSecret first = new([1]), second = new([2]);

        new SpentSecrets(state.Path, first).Spend(["s2"]);
        new SpentSecrets(state.Path, second).Spend(["s3"]);

        Assert.Equal([true, false, false, true],
            from secret in new[] { first, second }
            from node in (string[])["s2", "s3"]
            select new SpentSecrets(state.Path, secret).IsSpentFor(node));
    }
}
