using Ha.Core.Catalog;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>One attempt to obtain a certificate.</summary>
internal sealed record AcmeOrder(string Name, AcmeRecord Record, AcmeAccount Account);

/// <summary>The issued certificate with its chain and key, or why there is none.</summary>
internal sealed record OrderResult(string? Pem, Message? Problem = null, bool IsRateLimited = false);

/// <summary>The boundary to ACME authorities. It runs one order at a time, and no member blocks.</summary>
internal interface IAcmeClient
{
    /// <summary>The result of the latest order; null while it runs.</summary>
    OrderResult? Result { get; }

    /// <summary>Starts an order. The previous one must have its result.</summary>
    void Start(AcmeOrder order);

    /// <summary>Makes the running order end soon.</summary>
    void Cancel();
}
