using Ha.Agent.Commands.Setup;

namespace Ha.Agent.Tests;

public sealed class SetupSecretTests
{
    [Theory]
    [InlineData("")]
    [InlineData("Tr0ub4dor&3")]
    [InlineData("0123456789abcdef0123456789abcdef")]
    [InlineData("Summer2026!Summer2026!Summer2026!")]
    [InlineData("correct horse battery staple again")]
    [InlineData("REPLACE with the output of `openssl rand -hex 32`")]
    public void TypedSecret_IsWeak(string secret) => Assert.True(SetupSecret.IsWeak(secret));

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void RandomSecrets_AreAccepted()
    {
        var (random, bytes) = (new Random(Rounds.Seed(74)), new byte[24]);
        for (var round = 0; round < 5000; round++)
        {
            random.NextBytes(bytes);

            Assert.False(SetupSecret.IsWeak(Convert.ToHexStringLower(bytes, 0, 16)));
            Assert.False(SetupSecret.IsWeak(Convert.ToBase64String(bytes)));
        }
    }
}
