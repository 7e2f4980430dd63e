using Microsoft.AspNetCore.Identity;

namespace Ha.Api.Access.SignIn;

/// <summary>Verifies TOTP codes with ASP.NET Core Identity's provider, which tolerates clocks 60 s apart.</summary>
internal static class Authenticator
{
    public static bool IsKey(string? key) =>
        key is { Length: 32 } && key.All(static c => c is (>= 'A' and <= 'Z') or (>= '2' and <= '7'));

    /// <summary>Accepts only six digits: the provider would accept other spellings of a code that was used.</summary>
    public static async Task<bool> MatchesAsync(string key, string? code)
    {
        if (code is not { Length: 6 } || !code.All(char.IsAsciiDigit)) return false;
        using var users = new UserManager<string>(
            new KeyStore(), null!, null!, [], [], null!, null!, null!, null!);
        return await new AuthenticatorTokenProvider<string>().ValidateAsync("", code, users, key);
    }

    // The provider reads its key only through a user store. In this one, the key is the user.
    private sealed class KeyStore : IUserAuthenticatorKeyStore<string>
    {
        public Task<string?> GetAuthenticatorKeyAsync(string user, CancellationToken cancellationToken) =>
            Task.FromResult<string?>(user);

        public void Dispose()
        {
        }

        public Task SetAuthenticatorKeyAsync(string user, string key, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<string> GetUserIdAsync(string user, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<string?> GetUserNameAsync(string user, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task SetUserNameAsync(string user, string? userName, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<string?> GetNormalizedUserNameAsync(string user, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task SetNormalizedUserNameAsync(
            string user, string? normalizedName, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<IdentityResult> CreateAsync(string user, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<IdentityResult> UpdateAsync(string user, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<IdentityResult> DeleteAsync(string user, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<string?> FindByIdAsync(string userId, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<string?> FindByNameAsync(string normalizedUserName, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }
}
