using Ha.Agent.Linux.Interop;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Replaces the passwords of a submitted service by hashes, so that no password is stored.</summary>
internal static class ServicePasswords
{
    /// <summary>The time for a hash grows with the password's length.</summary>
    private const int MaxBytes = 128;

    /// <summary>SHA-512, which every distribution's crypt(3) supports.</summary>
    private const string Method = "$6$";

    private const string SaltCharacters = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    /// <summary>Marks a password that looks like a hash, as in the password files of nginx.</summary>
    private const string Plain = "{PLAIN}";

    public static IEnumerable<ProblemError> FindErrors(ServiceDefinition service) => AccessRules.In(service)
        .SelectMany(static entry => FindErrors($"{entry.Field}/basicAuth/users", entry.Access.BasicAuth?.Users ?? []));

    /// <param name="current">Its hashes are kept for unchanged passwords, so that a repeated request changes nothing.
    /// </param>
    public static ServiceDefinition Hash(ServiceDefinition service, ServiceDefinition? current) =>
        AccessRules.Map(service, (access, path) =>
        {
            var stored = path is null ? current?.BasicAuth
                : current?.PathRules.FirstOrDefault(rule => rule.Path == path)?.Access?.BasicAuth;
            return access.BasicAuth is not { } auth ? access
                : access with { BasicAuth = auth with { Users = [.. auth.Users.Select(user => Hash(user, stored))] } };
        });

    public static string Hash(string password) => Hash(password, stored: null);

    private static IEnumerable<ProblemError> FindErrors(string field, ImmutableArray<ServiceUser> users) =>
        users.Length > BasicAuthentication.MaxUsers
            ? [new(field, $"there are more than {BasicAuthentication.MaxUsers} users")]
            : users.Index()
                .Where(static entry => entry.Item is null || (entry.Item.Password is { } text && !IsValid(text)))
                .Select(entry => new ProblemError($"{field}/{entry.Index}/password",
                    $"the password is invalid; use 1 to {MaxBytes} bytes without control characters"));

    private static ServiceUser Hash(ServiceUser user, BasicAuthentication? stored)
    {
        if (user.Password is not { } text) return user;
        var known = stored?.Users.FirstOrDefault(other => other.Name == user.Name)?.PasswordHash;
        var hash = text.StartsWith(Plain, StringComparison.Ordinal) ? Hash(text[Plain.Length..], known)
            : PasswordHashes.LooksLikeHash(text.Trim()) ? text.Trim() : Hash(text, known);
        return user with { Password = null, PasswordHash = hash };
    }

    private static bool IsValid(string password) => Encoding.UTF8.GetByteCount(password) is > 0 and <= MaxBytes
        && !password.Any(char.IsControl) && password is not (SecretParameters.Hidden or Plain);

    private static string Hash(string password, string? stored) =>
        stored?.StartsWith(Method, StringComparison.Ordinal) == true && Crypt.Hash(password, stored) == stored
            ? stored : Crypt.Hash(password, Method + RandomNumberGenerator.GetString(SaltCharacters, 16));
}
