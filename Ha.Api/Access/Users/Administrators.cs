using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>
/// Who can sign in as an administrator: enabled users, and the provider's groups. No request removes the last of them.
/// Concurrent requests on two nodes still can, because each revocation wins. The API token then signs in again.
/// </summary>
internal sealed class Administrators(AccountStore accounts, ProviderStore providers)
{
    public const string Rule = "The cluster would have no administrator. Give that role to another user, or to a "
        + "group of single sign-on, first.";

    /// <summary>Held from the check until the change is stored, because the two stores have separate locks.</summary>
    public Lock Gate { get; } = new();

    public int Count => accounts.All.Records.Sum(CountIn) + CountIn(providers.Current);

    public static int CountIn(AccountRecord? account) =>
        account is { Access: { IsEnabled: true, Role: UserRole.Administrator } } ? 1 : 0;

    public static int CountIn(ProviderRecord? provider) =>
        provider?.MappedGroups().Count(static group => group.Value.Role == UserRole.Administrator) ?? 0;

    /// <summary>Whether none is left after a change that removes this many more than it adds.</summary>
    public bool AreLast(int removed) => removed > 0 && removed >= Count;
}
