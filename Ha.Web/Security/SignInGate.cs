using System.Threading.RateLimiting;
using Ha.Web.Client;

namespace Ha.Web.Security;

/// <summary>
/// Decides who comes in: a token is good when an API of the cluster accepts it. Tries are counted, but the right token
/// is let in whatever others behind the same address have typed.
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

    /// <summary>Checks a token. Null: come in. Otherwise what is wrong, one line for each thing to know.</summary>
    /// <param name="token">What was typed.</param>
    /// <param name="address">Where the request comes from; tries are counted for each address.</param>
    /// <param name="cancellationToken">Ends the check when the browser has gone.</param>
    public async Task<SignInRefusal?> CheckAsync(string token, string address, CancellationToken cancellationToken)
    {
        if (token.Length > MaxTokenLength || token.Any(character => character is <= ' ' or > '~'))
        {
            return WrongToken;
        }

        await checks.WaitAsync(cancellationToken);
        try
        {
            if (await VerifyAsync(token, cancellationToken) is not { } refusal)
            {
                return null;
            }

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
            await foreach (var check in Task.WhenEach(apis.Select(api => session.VerifyAsync(api, cancellationToken))))
            {
                // An API whose agent is unreachable has still accepted the token. The dashboard shows that fault.
                if (await check is not { } fault || fault.Kind == ApiFaultKind.NotReady)
                {
                    return null;
                }

                faults.Add(fault);
            }

            // Operators sign in when their machines are in trouble, and there a first handshake takes seconds.
            if (round == MaxRounds || !faults.Exists(fault => fault.IsLate)
                || faults.Exists(fault => fault.Kind != ApiFaultKind.Unreachable))
            {
                return Explain(faults);
            }
        }
    }

    public void Dispose()
    {
        limiter.Dispose();
        checks.Dispose();
    }

    private static SignInRefusal WrongToken => new(
        "Invalid token.",
        ["Check that you copied the whole token and that it has not been replaced or revoked."]);

    private static SignInRefusal Explain(List<ApiFault> faults)
    {
        if (faults.Exists(fault => fault.Kind == ApiFaultKind.RateLimited))
        {
            return new SignInRefusal("Too many sign-in attempts. Wait a minute and retry.", []);
        }

        return faults.Exists(fault => fault.Kind == ApiFaultKind.TokenRefused)
            ? WrongToken
            : new SignInRefusal("Cannot connect to any node's API.", [.. faults.Select(fault => fault.Sentence)]);
    }
}

/// <summary>Why a sign-in was rejected.</summary>
/// <param name="Title">What is wrong.</param>
/// <param name="Details">What more is known, one line each.</param>
internal sealed record SignInRefusal(string Title, ImmutableArray<string> Details);
