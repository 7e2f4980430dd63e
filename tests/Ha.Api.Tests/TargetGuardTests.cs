using System.Net;
using System.Net.NetworkInformation;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Tests;

/// <summary>Where webhooks may lead.</summary>
public sealed class TargetGuardTests
{
    [Theory]
    [InlineData("10.1.2.3", true, true)]
    [InlineData("10.1.2.3", false, false)]
    [InlineData("fd12::1", true, true)]
    [InlineData("fd12::1", false, false)]
    [InlineData("8.8.8.8", false, true)]
    [InlineData("0.0.0.0", true, false)]
    [InlineData("::1", true, false)]
    [InlineData("fd00:ec2::254", true, false)]
    [InlineData("64:ff9b::7f00:1", true, false)]
    [InlineData("224.0.0.1", true, false)]
    public void Addresses_AreAllowedByTheirNetwork(string address, bool allowPrivate, bool allowed)
    {
        var guard = Guards.Of(
            new WebhookOptions { AllowPrivateNetworks = allowPrivate }, static () => []);

        Assert.Equal(allowed, guard.WhyRefused(IPAddress.Parse(address)) is null);
    }

    [Fact]
    public void OwnAndVirtualAddresses_AreThisMachine()
    {
        string[] virtualAddresses = ["192.168.1.100", "fd00::100"];
        var guard = Guards.Of(new WebhookOptions(), () => virtualAddresses);
        var allowing = Guards.Of(new WebhookOptions { AllowLoopback = true }, () => virtualAddresses);

        // Some of a machine's own addresses are never sent to.
        var own = NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(static nic => nic.GetIPProperties().UnicastAddresses).Select(static one => one.Address)
            .Where(address => allowing.WhyRefused(address) is null);
        foreach (var address in own.Concat(virtualAddresses.Select(IPAddress.Parse)))
        {
            Assert.Contains("AllowLoopback", guard.WhyRefused(address), StringComparison.Ordinal);
            Assert.Null(allowing.WhyRefused(address));
        }

        Assert.Null(guard.WhyRefused(IPAddress.Parse("192.168.1.99")));
    }

    [Fact]
    public async Task NameThatLeadsToThisMachine_IsRefusedWhereTheConnectionIsMade()
    {
        await using var receiver = await Receiver.StartAsync();
        var guard = Guards.Of(new WebhookOptions(), static () => []);
        using var request = new WebhookRequest(guard, TimeProvider.System);
        var webhook = new WebhookRow
        {
            Id = "wh-1",
            Url = receiver.Url.Replace("127.0.0.1", "localhost", StringComparison.Ordinal),
            Secret = "a-secret-of-the-test",
            Enabled = true,
            MinimumSeverity = EventSeverity.Info,
            Kinds = "[]",
            CreatedAtMicroseconds = 0,
        };

        var error = await Assert.ThrowsAsync<HttpRequestException>(
            () => request.SendAsync(webhook, "m-1", "{}", CancellationToken.None));

        Assert.Contains("AllowLoopback", error.GetBaseException().Message, StringComparison.Ordinal);
        Assert.Empty(receiver.Received);
    }
}
