using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>A password of a site that an earlier configuration accepts, and the present one does not.</summary>
/// <param name="Place">The access list, or the service with its path.</param>
internal sealed record RevivedPassword(string User, string Place)
{
    public static List<RevivedPassword> In(ConfigurationDocument earlier, ConfigurationDocument present)
    {
        var revived = Passwords(earlier).ExceptBy(Passwords(present).Select(KeyOf), KeyOf).ToList();
        // A list's password is named once, and not for each service that uses the list.
        var named = revived.Select(static one => (one.Place, one.User)).ToHashSet();
        return [.. revived.Where(one => one.List is null || !named.Contains((PlaceOf(one.List), one.User)))
            .Select(static one => new RevivedPassword(one.User, one.Place))];

        static (string, string, string?) KeyOf(Password one) => (one.Place, one.User, one.Hash);
    }

    public override string ToString() => $"{User} in {Place}";

    private static string PlaceOf(string list) => $"access list {list}";

    private static IEnumerable<Password> Passwords(ConfigurationDocument document) =>
        document.AccessLists.SelectMany(static list => Passwords(PlaceOf(list.Id), list.Access)).Concat(
            new ServiceTopology(document).Services.SelectMany(static service => service.PathRules
                .SelectMany(rule => Passwords($"service {service.Id} at {rule.Path}", rule.Access))
                .Concat(Passwords($"service {service.Id}", AccessRules.Of(service)))));

    private static IEnumerable<Password> Passwords(string place, AccessRule? access) => (access?.BasicAuth?.Users ?? [])
        .Select(user => new Password(place, user.Name, user.PasswordHash, access!.AccessList));

    private sealed record Password(string Place, string User, string? Hash, string? List);
}
