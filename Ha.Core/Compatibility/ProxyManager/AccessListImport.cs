using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Compatibility.ProxyManager;

/// <summary>An access list as its hosts use it.</summary>
/// <param name="Access">Names the imported list, unless everyone or no one is admitted.</param>
internal sealed record ImportedList(AccessRule Access, bool HasAddresses, bool HasUsers)
{
    /// <summary>Why its hosts must be closed; null if the list is imported.</summary>
    public string? Obstacle { get; init; }
}

/// <summary>Converts the access lists. The database has their passwords as plain text.</summary>
internal sealed class AccessListImport
{
    private const string Columns =
        "id created_on modified_on owner_user_id is_deleted name meta satisfy_any satify_any pass_auth";

    private const int MaxPasswordBytes = 128;

    private readonly Dictionary<int, ImportedList> imported = [];
    private readonly UniqueNames ids = new();
    private readonly NpmSettings settings;
    private readonly NpmReport report;

    public AccessListImport(NpmData data, NpmSettings settings, NpmReport report)
    {
        (this.settings, this.report) = (settings, report);
        var users = data.Rows("access_list_auth").ToLookup(static row => row.Number("access_list_id"));
        var clients = data.Rows("access_list_client").ToLookup(static row => row.Number("access_list_id"));
        foreach (var row in data.Rows("access_list"))
        {
            var list = imported[row.Id] = Convert(row, [.. users[row.Id]], [.. clients[row.Id]]);
            if (list.Obstacle is { } obstacle) report.Add(row.Subject, NpmOutcome.Skipped, obstacle);
        }
    }

    public List<AccessList> Lists { get; } = [];

    public ImportedList Find(int id) => imported.GetValueOrDefault(id) ?? Unusable("it does not exist");

    private static ImportedList Unusable(string obstacle) =>
        new(new(), HasAddresses: true, HasUsers: true) { Obstacle = obstacle };

    private static string? FindError(AccessRule access) => ConfigurationReader
        .CheckService(new ServiceDefinition { Id = "list", Listen = ["192.0.2.1:80"], Maintenance = true }.With(access))
        .FirstOrDefault(static finding => finding.Severity == FindingSeverity.Error)?.Problem;

    private ImportedList Convert(NpmRow row, List<NpmRow> users, List<NpmRow> clients)
    {
        if (row.SetBesides(Columns) is [_, ..] unknown)
            return Unusable($"it has the unknown setting {NpmReport.Names(unknown)}");
        if (users.Count + clients.Count == 0) return Unusable("it has neither users nor addresses");
        List<AddressRule> rules = [.. clients.Take(AddressRule.MaxCount)
            .Select(static client => AddressRule.TryParse(client.Text("directive"), client.Text("address").Trim()))
            .OfType<AddressRule>()];
        if (rules.Count < clients.Count) return Unusable("it has an invalid address, or too many");
        var auth = users.Count == 0 ? null : new BasicAuthentication { Users = UsersOf(row, users) };
        var access = Combine(rules, auth, isAny: row.Flag("satisfy_any") || row.Flag("satify_any"));
        if (FindError(access) is { } error) return Unusable(error);
        if (access.IsEmpty())
        {
            report.Add(row.Subject, NpmOutcome.Skipped, "it admits everyone, so its hosts need no list");
            return new(access, rules.Count > 0, auth is not null);
        }

        var id = ids.Take(row.Text("name"), "list");
        Lists.Add(new() { Id = id, Access = access });
        report.Add(row.Subject, NpmOutcome.Translated, $"access list {id}");
        if (auth is not null && row.Flag("pass_auth"))
            report.Share("Pass Auth to Host", id, "the servers do not get the password that HAProxy has verified");
        return new(new() { AccessList = id }, rules.Count > 0, auth is not null);
    }

    // With "satisfy any", a denied address can still use a password, so it must not enter the deny list.
    private static AccessRule Combine(List<AddressRule> rules, BasicAuthentication? auth, bool isAny)
    {
        if (auth is null || (!isAny && rules.Count > 0))
            return AddressRule.ToAccess(rules, AddressSet.None) with { BasicAuth = auth };
        var admitted = AddressRule.Admitted(rules, AddressSet.None);
        var allowed = AddressRule.ListOf(admitted);
        return admitted.IsAll ? new()
            : new() { Allow = allowed, BasicAuth = auth, Satisfy = allowed.IsEmpty ? null : SatisfyMode.Any };
    }

    private ImmutableArray<ServiceUser> UsersOf(NpmRow list, List<NpmRow> rows)
    {
        List<ServiceUser> users = [];
        foreach (var (name, password) in rows.Select(static row => (row.Text("username"), row.Text("password"))))
        {
            var user = Encoding.UTF8.GetByteCount(password) is 0 or > MaxPasswordBytes || password.Any(char.IsControl)
                ? null : new ServiceUser { Name = name, PasswordHash = settings.Hash(password) };
            var problem = user is null ? "the password is empty, too long or has control characters"
                : users.Exists(other => other.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
                    ? "an earlier user has that name" : FindError(new() { BasicAuth = new() { Users = [user] } });
            if (problem is null) users.Add(user!);
            else report.Add(list.Subject, NpmOutcome.Changed, $"{FileFindings.Quote(name)} cannot sign in: {problem}");
        }

        return [.. users];
    }
}
