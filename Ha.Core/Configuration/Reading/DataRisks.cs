using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// Finds what can lose or corrupt data, unless the user has stated that it is safe. A change must not add such a risk.
/// A stored configuration keeps running with its risks, which cluster health reports.
/// </summary>
public static class DataRisks
{
    /// <summary>The default ports of PostgreSQL, MySQL, Redis, SQL Server, Oracle and MongoDB.</summary>
    private static readonly int[] DatabasePorts = [5432, 3306, 6379, 1433, 1521, 27017];

    /// <param name="node">The reporting node.</param>
    public static IEnumerable<ServiceFinding> FindProblems(
        ConfigurationDocument document, ImmutableArray<string> nodes, string node) => In(document, nodes)
        .Select(risk => new ServiceFinding(node, risk.Id, risk.Kind, risk.Problem.Text, risk.Remedy.Text));

    /// <summary>The reading, with an error for each risk that the present configuration does not have.</summary>
    public static ConfigurationReading RejectNew(
        ConfigurationReading reading, ConfigurationDocument? present, ImmutableArray<string> nodes)
    {
        if (reading.Document is not { } document) return reading;
        var known = (present is null ? [] : In(present, nodes)).ToLookup(static risk => (risk.Kind, risk.Id));
        ImmutableArray<DocumentFinding> errors =
        [
            .. In(document, nodes)
                .Where(risk => !known[(risk.Kind, risk.Id)].Any(earlier => !risk.Parts.Except(earlier.Parts).Any()))
                .Take(DocumentFindings.Limit).Select(static risk =>
                    new DocumentFinding(FindingSeverity.Error, risk.Pointer, risk.Problem.Text, risk.Remedy.Text)),
        ];
        return errors.IsEmpty ? reading : new(null, null, [.. errors, .. reading.Findings]);
    }

    private static IEnumerable<Risk> In(ConfigurationDocument document, ImmutableArray<string> nodes)
    {
        bool? isFenced = null;
        foreach (var (index, resource) in document.Resources.Index())
        {
            if (resource.SafeWithoutFencing == true || !SharedStorage.IsUsedBy(resource)
                || (isFenced ??= SharedStorage.IsFenced(document, nodes))) continue;
            yield return new(ServiceFinding.StorageUnfenced, resource.Id, $"/resources/{index}/safeWithoutFencing",
                DataRiskMessages.StorageUnfenced(resource.Id), DataRiskMessages.StorageUnfencedRemedy(), []);
        }

        foreach (var (index, service) in document.Services.Index())
        {
            if (service is not { Mode: not (null or ServiceMode.Http), Writes: null, Servers.Length: > 1 }
                || !IsDatabase(service) || PrimaryCheck.TellsRoles(service)) continue;
            yield return new(ServiceFinding.RoleUnchecked, service.Id, $"/services/{index}/writes",
                DataRiskMessages.RoleUnchecked(service.Id), DataRiskMessages.RoleUncheckedRemedy(),
                [.. service.Servers.Select(static server => server.Address)]);
        }
    }

    // A service does not record its template, so the template's settings identify it.
    private static bool IsDatabase(ServiceDefinition service) => service.Protocol != ForwardedProtocol.Udp
        && (service.Check?.Type is ServerCheckType.Postgresql or ServerCheckType.Mysql or ServerCheckType.Redis
            || service is { Balance: BalanceMethod.First, Timeouts.Client: ServiceTemplates.DatabaseTimeout }
            || ServiceListener.Of(service).Select(static listener => listener.Address)
                .Concat(service.Servers.Select(static server => HostPort.Parse(server.Address)))
                .Any(static address => DatabasePorts.Contains(address.Port)));

    /// <param name="Parts">A known risk is new again if it has a further one, such as a server.</param>
    private sealed record Risk(
        string Kind, string Id, string Pointer, Message Problem, Message Remedy, ImmutableArray<string> Parts);
}
