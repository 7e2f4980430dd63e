using System.Threading.RateLimiting;
using Ha.Api.Access.Users;
using Ha.Api.Rest.Problems;

namespace Ha.Api.Access.SignIn;

/// <summary>Verifies passwords and authenticator codes within the limits on attempts and CPU time.</summary>
internal sealed class CredentialCheck(AccountStore accounts, AttemptLimits attempts, TimeProvider clock) : IDisposable
{
    public const int MaxWaiting = 24;
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(1);

    private static readonly ProblemResult Busy =
        new(ProblemType.Busy, "This node is verifying too many passwords. Retry shortly.")
        {
            RetryAfter = TimeSpan.FromSeconds(2),
        };

    private readonly Lock codes = new();
    private readonly ConcurrencyLimiter turns = new(new() { PermitLimit = 1, QueueLimit = MaxWaiting });
    private Task pause = Task.CompletedTask;

    /// <summary>Null if the password is right. Unknown and disabled users fail like a wrong password.</summary>
    public async Task<ProblemResult?> PasswordAsync(
        HttpContext context, string name, AccountRecord? account, string? password, string failure)
    {
        var limits = AttemptLimits.OfPassword(context, name, account);
        if (attempts.Charge(limits) is { } limited) return limited;
        using var turn = await turns.AcquireAsync(1, context.RequestAborted);
        if (!turn.IsAcquired)
        {
            attempts.Refund(limits);
            return Busy;
        }

        // One hash at a time and an equal pause after it: at most half of one CPU.
        await pause;
        var began = clock.GetTimestamp();
        var matches = Passwords.Matches(account?.Password.Value, password ?? "");
        var took = clock.GetElapsedTime(began);
        pause = Task.Delay(took < MaxPause ? took : MaxPause, clock, CancellationToken.None);
        if (!matches || account is not { Access.IsEnabled: true }) return new(ProblemType.SignInFailed, failure);
        attempts.Refund(limits);
        return null;
    }

    /// <summary>Replaces the weak hash of a verified password, which ends the user's other sessions.</summary>
    public async Task<AccountRecord> StrengthenAsync(AccountRecord account, string password, CancellationToken cancel)
    {
        if (!Passwords.IsWeak(account.Password.Value)) return account;
        using var turn = await turns.AcquireAsync(1, cancel);
        if (!turn.IsAcquired || accounts.Find(account.Id) is not { } current) return account;
        if (current.Password == account.Password)
        {
            var rehashed = account.Rehashed(Passwords.Hash(password), accounts.Now);
            accounts.Apply(new([rehashed], []));
            return rehashed;
        }

        // A concurrent sign-in was first, or the password has changed.
        return Passwords.Matches(current.Password.Value, password)
            ? account with { Password = current.Password } : account;
    }

    /// <summary>Null if the code is right and was not used before. It then counts as used on every node.</summary>
    public ProblemResult? Code(AccountRecord account, string key, string code)
    {
        var limits = AttemptLimits.OfCode(account);
        if (attempts.Charge(limits) is { } limited) return limited;
        if (!Authenticator.Matches(key, code, clock.GetUtcNow()) || !TryUse(account.Id, code))
        {
            return new(ProblemType.SignInFailed,
                "The code is wrong or was already used. Wait for the next code, and check the device's clock.");
        }

        attempts.Refund(limits);
        return null;
    }

    public void Dispose() => turns.Dispose();

    private bool TryUse(string id, string code)
    {
        lock (codes)
        {
            if (accounts.Find(id) is not { } account || account.UsedCodes.ContainsKey(code)) return false;
            accounts.Apply(new([account.WithUsedCode(code, accounts.Now)], []));
            return true;
        }
    }
}
