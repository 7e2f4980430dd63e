using Ha.Agent.Linux.Interop;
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

    public static IEnumerable<ProblemError> FindErrors(ServiceDefinition service) =>
        service.BasicAuth?.Users is not { } users ? []
        : users.Length > BasicAuthentication.MaxUsers
            ? [new("/basicAuth/users", $"the service has more than {BasicAuthentication.MaxUsers} users")]
        : users.Index().Where(static entry => entry.Item.Password is { } password && !IsValid(password))
            .Select(static entry => new ProblemError($"/basicAuth/users/{entry.Index}/password",
                $"the password is invalid; use 1 to {MaxBytes} bytes without control characters"));

    /// <param name="current">Its hashes are kept for unchanged passwords, so that a repeated request changes nothing.
    /// </param>
    public static ServiceDefinition Hash(ServiceDefinition service, ServiceDefinition? current) =>
        service.BasicAuth is not { } auth ? service : service with
        {
            BasicAuth = auth with
            {
                Users = [.. auth.Users.Select(user => user.Password is not { } password ? user : user with
                {
                    Password = null,
                    PasswordHash = Hash(password,
                        current?.BasicAuth?.Users.FirstOrDefault(known => known.Name == user.Name)?.PasswordHash),
                })],
            },
        };

    private static bool IsValid(string password) => Encoding.UTF8.GetByteCount(password) is > 0 and <= MaxBytes
        && !password.Any(char.IsControl) && password != SecretParameters.Hidden;

    private static string Hash(string password, string? stored) =>
        stored?.StartsWith(Method, StringComparison.Ordinal) == true && Crypt.Hash(password, stored) == stored
            ? stored : Crypt.Hash(password, Method + RandomNumberGenerator.GetString(SaltCharacters, 16));
}
