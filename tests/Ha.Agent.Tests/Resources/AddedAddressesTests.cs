using Ha.Agent.Addresses.Routing;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Resources;

public sealed class AddedAddressesTests
{
    private const string Old = "203.0.113.10";
    private const string New = "2001:db8:ffff::10";

    private readonly AddedAddresses added = new();
    private MonotonicTime now;

    [Fact]
    public void Owner_AwaitsTheFirstSession_UntilTheTimeout()
    {
        Start();
        Assert.True(Awaits(sessions: [Old]));

        now += AddedAddresses.SessionTimeout;

        Assert.False(Awaits(sessions: [Old]));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Wait_EndsForGood_WithTheFirstSession_OrTheLossOfAll(bool isEstablished)
    {
        Start();
        Assert.True(Awaits(sessions: [Old]));

        Assert.False(Awaits(sessions: isEstablished ? [Old, New] : []));
        Assert.False(Awaits(sessions: [Old]));
    }

    [Fact]
    public void Standby_DoesNotWait_EvenAfterItsTakeover()
    {
        Start();

        Assert.False(Awaits(sessions: [Old], isOwner: false));
        Assert.False(Awaits(sessions: [Old]));
    }

    [Fact]
    public void RestartedAgent_TakesNoAddressForNew() => Assert.False(Awaits(sessions: [Old]));

    private void Start() => added.Update([Old], static _ => true, static _ => true, now);

    private bool Awaits(HashSet<string> sessions, bool isOwner = true)
    {
        added.Update([Old, New], sessions.Contains, _ => isOwner, now);
        return added.AwaitsFirstSession(New, now);
    }
}
