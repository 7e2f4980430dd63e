using Ha.Api.Alerts.Webhooks;

namespace Ha.Api.Tests;

/// <summary>Signatures and ids as receivers check them.</summary>
public sealed class WebhookRequestTests
{
    [Fact]
    public void Signature_IsThatOfStandardWebhooks()
    {
        // The example of the Standard Webhooks libraries' own tests.
        var signature = WebhookRequest.Sign("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "msg_p5jXN8AQM9LWM0D4loKWxJek",
            1614265330, """{"test": 2432232314}""");

        Assert.Equal("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=", signature);
    }

    [Fact]
    public void SecretWithoutPrefix_IsTakenAsTextAndAsBase64()
    {
        var both = WebhookRequest.Sign("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", "msg_p5jXN8AQM9LWM0D4loKWxJek",
            1614265330, """{"test": 2432232314}""").Split(' ');

        Assert.Equal(2, both.Length);
        Assert.Equal("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=", both[1]);
        Assert.Single(WebhookRequest.Sign("no base64, but a good secret", "msg", 1, "{}").Split(' '));
    }

    [Fact]
    public void IdOfAMessage_HasNoDot_WhateverTheNodeIsCalled() =>
        Assert.Equal("s1_example_org/5/1", WebhookRequest.HeaderId("s1.example.org/5/1"));
}
