using Ha.Api.Access.SignIn;

namespace Ha.Api.Tests.SignIn;

public sealed class AuthenticatorTests
{
    // The SHA-1 secret of RFC 6238, appendix B, in Base32. A code is the last six digits of the value there.
    private const string Key = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
    private const long StepStart = 1_234_567_890;

    [Theory]
    [InlineData(59, "287082")]
    [InlineData(1_111_111_109, "081804")]
    [InlineData(1_111_111_111, "050471")]
    [InlineData(StepStart, "005924")]
    [InlineData(2_000_000_000, "279037")]
    [InlineData(20_000_000_000, "353130")]
    public void VectorOfRfc6238_Matches(long time, string code) => Assert.True(Matches(code, time));

    [Theory]
    [InlineData(-61, false)]
    [InlineData(-60, true)]
    [InlineData(89, true)]
    [InlineData(90, false)]
    public void Code_IsValidForAMinuteAroundItsStep(int seconds, bool isValid) =>
        Assert.Equal(isValid, Matches("005924", StepStart + seconds));

    // Used codes are remembered as text, so a second spelling would allow a replay.
    [Theory]
    [InlineData("5924")]
    [InlineData("0005924")]
    [InlineData("+05924")]
    [InlineData(" 05924")]
    [InlineData("005924 ")]
    [InlineData("")]
    [InlineData(null)]
    public void OtherSpellingOfACode_IsRejected(string? code) => Assert.False(Matches(code, StepStart));

    private static bool Matches(string? code, long time) =>
        Authenticator.Matches(Key, code, DateTimeOffset.FromUnixTimeSeconds(time));
}
