using System.Threading.RateLimiting;

namespace Ha.Web.Security;

/// <summary>
/// Accepts a token if any API of the cluster does. Attempts are rate-limited, but a valid token is accepted despite
/// other users' failures from the same address.
/// </summary>
internal sealed class SignInGate(ImmutableArray<ApiEndpoint> apis) : IDisposable
{
    public const int MaxTokenLength = 512;
    public const int TriesPerMinute = 10;
    private const int ChecksAtOnce = 8;
    private const int MaxRounds = 3;

    private readonly SemaphoreSlim checks = new(ChecksAtOnce);

    private readonly PartitionedRateLimiter<string> limiter = PartitionedRateLimiter.Create<string, string>(
        address => RateLimitPartition.GetFixedWindowLimiter(
            address,
            _ => new FixedWindowRateLimiterOptions { PermitLimit = TriesPerMinute, Window = TimeSpan.FromMinutes(1) }));

    /// <summary>Returns null if the token is valid.</summary>
    /// <param name="address">The client address, by which attempts are counted.</param>
    public async Task<SignInRefusal?> CheckAsync(string token, string address, CancellationToken cancellationToken)
    {
        if (token.Length > MaxTokenLength || token.Any(character => character is <= ' ' or > '~')) return WrongToken;
        await checks.WaitAsync(cancellationToken);
        try
        {
            if (await VerifyAsync(token, cancellationToken) is not { } refusal) return null;
            using var lease = limiter.AttemptAcquire(address);
            return lease.IsAcquired ? refusal : new SignInRefusal(
                $"More than {TriesPerMinute} failed attempts in a minute. Check the token before you retry.", []);
        }
        finally
        {
            checks.Release();
        }
    }

    private async Task<SignInRefusal?> VerifyAsync(string token, CancellationToken cancellationToken)
    {
        var session = new ApiSession(token);
        for (var round = 1; ; round++)
        {
            List<ApiFault> faults = [];
            await foreach (var check in Task.WhenEach(apis.Select(api => AskAsync(session, api, cancellationToken))))
            {
                var (fault, caller) = await check;
                if (fault is null) return caller is { IsRestOnly: true } ? RestOnly : null;
                faults.Add(fault);
            }

            // Operators often sign in during a fault, when a first handshake can take seconds.
            if (round == MaxRounds || !faults.Exists(fault => fault.IsLate)
                || faults.Exists(fault => fault.Kind != ApiFaultKind.Unreachable))
            {
                return Explain(faults);
            }
        }
    }

    private static async Task<(ApiFault? Fault, Caller? Caller)> AskAsync(
        ApiSession session, ApiEndpoint api, CancellationToken cancellationToken)
    {
        // An API whose agent is unreachable has still accepted the token. The dashboard shows that fault.
        if (await session.VerifyAsync(api, cancellationToken) is { Kind: not ApiFaultKind.NotReady } fault)
            return (fault, null);
        var response = await session.ReadAsync<Caller>(api, "api/v1/session", cancellationToken);
        return (response.Fault is { Kind: ApiFaultKind.Unreachable or ApiFaultKind.RateLimited } unanswered
            ? unanswered : null, response.Value);
    }

    public void Dispose()
    {
        limiter.Dispose();
        checks.Dispose();
    }

    private static SignInRefusal RestOnly => new(
        "The cluster's token no longer signs in, because an administrator exists.",
        [
            "Sign in as a user. The token stays valid for the REST API.",
            "Root can run 'ha-agent user set NAME --reset-password' or "
                + "'ha-agent user add NAME --role administrator' on a node.",
        ]);

    private static SignInRefusal WrongToken => new(
        "Invalid token.",
        ["Check that you copied the whole token and that it has not been replaced or revoked."]);

    private static SignInRefusal Explain(List<ApiFault> faults)
    {
        if (faults.Exists(fault => fault.Kind == ApiFaultKind.RateLimited))
            return new SignInRefusal("Too many sign-in attempts. Wait a minute and retry.", []);
        return faults.Exists(fault => fault.Kind == ApiFaultKind.TokenRefused)
            ? WrongToken
            : new SignInRefusal("Cannot connect to any node's API.", [.. faults.Select(fault => fault.Message)]);
    }
}

internal sealed record SignInRefusal(string Title, ImmutableArray<string> Details);
