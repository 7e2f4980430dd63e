using System.Text.Json.Nodes;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Versions;
using Ha.Core.Masking;

namespace Ha.Core.Appliance;

/// <summary>The objects of the cluster configuration that a valid appliance document declares.</summary>
public sealed class DeclaredConfiguration
{
    private const string Services = "services", Lists = "accessLists", Other = "configuration";

    private readonly ApplianceDocument document;
    private readonly ConfigurationObjects declared;

    public DeclaredConfiguration(ApplianceDocument document)
    {
        this.document = document;
        var sections = document.Configuration?.Deserialize(ConfigurationText.TypeInfo) ?? new();
        declared = ConfigurationObjects.Of(
            sections with { Services = document.Services ?? [], AccessLists = document.AccessLists ?? [] });
    }

    /// <summary>Omits the witness, whose key identifies one cluster: a copy would compete for its grant.</summary>
    public static ApplianceDocument Export(ConfigurationDocument present)
    {
        var sections = JsonSerializer.SerializeToNode(
            WithWitness(present, null) with { Services = [], AccessLists = [], Conflicts = [] },
            ConfigurationText.TypeInfo)!.AsObject();
        sections.Remove("version");
        return new()
        {
            Configuration = JsonElement.Parse(sections.ToJsonString()), AccessLists = present.AccessLists,
            Services = [.. present.Services.Select(WithoutDefaults)],
        };
    }

    /// <summary>Omits the stored values that equal a default which depends on nothing else.</summary>
    public static ServiceDefinition WithoutDefaults(ServiceDefinition service)
    {
        return service with
        {
            Mode = Unless(service.Mode, ServiceMode.Http), Balance = Unless(service.Balance, BalanceMethod.RoundRobin),
            Persistence = Unless(service.Persistence, SessionPersistence.None),
            ServerProtocol = Unless(service.ServerProtocol, ServerProtocol.Http1),
            RedirectToHttps = Unless(service.RedirectToHttps, false), AcceptProxy = Unless(service.AcceptProxy, false),
            Maintenance = Unless(service.Maintenance, false), Compression = Unless(service.Compression, false),
            Protocol = Unless(service.Protocol, ForwardedProtocol.Tcp), Mirror = Unless(service.Mirror, true),
            PlainHttp = Unless(service.PlainHttp, false), NotFound = Unless(service.NotFound, false),
            PreserveClientAddress = Unless(service.PreserveClientAddress, false),
            Servers = [.. service.Servers.Select(static server => server with
            {
                Weight = Unless(server.Weight, 1), Backup = Unless(server.Backup, false),
                Tls = Unless(server.Tls, ServerTls.Off),
            })],
        };

        // Not preset.Equals(value): for an enum and null, the optimized code of .NET 11.0.0 throws.
        static T? Unless<T>(T? value, T preset) where T : struct => Nullable.Equals(value, preset) ? null : value;
    }

    /// <summary>The objects that differ, and the sections whose order does.</summary>
    public static IEnumerable<ObjectChange> Compare(ConfigurationDocument present, ConfigurationDocument next)
    {
        var (before, after) = (ConfigurationObjects.Of(present), ConfigurationObjects.Of(next));
        foreach (var name in after.Names.Union(before.Names).Where(name => before[name] != after[name]))
        {
            yield return (before[name], after[name]) switch
            {
                (null, _) => new(InDocument(name), ObjectAction.Create, []),
                (_, null) => new(InDocument(name), ObjectAction.Delete, []),
                var (old, @new) => new(InDocument(name), ObjectAction.Update, [.. Fields(name, old, @new)]),
            };
        }

        var moved = before.Names.Intersect(after.Names).Zip(after.Names.Intersect(before.Names))
            .Where(static pair => pair.First != pair.Second);
        foreach (var section in moved.Select(static pair => ConfigurationObjects.SectionOf(pair.First)).Distinct())
            yield return new(InDocument(section), ObjectAction.Update, [new("order", New: "changed")]);
    }

    /// <summary>Replaces and adds whole objects. The result may be invalid.</summary>
    public ConfigurationDocument MergeInto(ConfigurationDocument present, ApplianceReview review)
    {
        var known = ConfigurationObjects.Of(WithWitness(present, null));
        // Declared objects take each other's places in the document's order. All others stay where they are.
        var order = declared.Names.GroupBy(ConfigurationObjects.SectionOf)
            .ToDictionary(static section => section.Key, static section => new Queue<string>(section));
        var merged = new ConfigurationObjects(known.Names.Union(declared.Names)
            .Where(name => declared[name] is not null || !HasSectionOf(name) || !review.Prunes(InDocument(name)))
            .Select(name => declared[name] is null ? name : order[ConfigurationObjects.SectionOf(name)].Dequeue())
            .Select(name => (name, declared[name] ?? known[name])));
        var (next, stored) = (merged.ToDocument(), present.Services.ToDictionary(static service => service.Id));
        return WithWitness(next, present.Fencing?.Witness) with
        {
            Version = present.Version, Conflicts = present.Conflicts,
            Services = [.. next.Services.Select(service => stored.TryGetValue(service.Id, out var old)
                && ServiceEquality.AreEqual(WithoutDefaults(old), WithoutDefaults(service)) ? old : service)],
        };
    }

    /// <summary>Makes errors of a merged configuration point into the document, or else name their object.</summary>
    public IEnumerable<ProblemError> Locate(ConfigurationDocument merged, IEnumerable<ProblemError> errors)
    {
        var sections = JsonSerializer.SerializeToNode(merged, ConfigurationText.TypeInfo)!;
        foreach (var error in errors)
        {
            if (error.Pointer.Split('/') is not [_, var section, var item, .. var rest]
                || sections[section] is not JsonArray items || !Unsigned.TryParse(item, out int index))
            {
                yield return error.Pointer is "" ? error : new($"/{InDocument(error.Pointer[1..])}", error.Detail);
                continue;
            }

            var name = $"{section}/{ApplianceText.NameOf(items[index])}";
            var position = declared.Names.TakeWhile(other => other != name)
                .Count(other => ConfigurationObjects.SectionOf(other) == section);
            yield return declared[name] is null
                ? new("", $"{InDocument(name)}, which is not in the document: {error.Detail}")
                : new(string.Join('/', ["", InDocument(section), $"{position}", .. rest]), error.Detail);
        }
    }

    private static string InDocument(string name) =>
        ConfigurationObjects.SectionOf(name) is Services or Lists ? name : $"{Other}/{name}";

    // The output ends up in the logs of CI jobs, so it shows no value that an export would mask.
    private static IEnumerable<AuditChange> Fields(string name, string old, string @new)
    {
        ConfigurationDocument[] versions = [OpenConflicts.Alone(name, old), OpenConflicts.Alone(name, @new)];
        var secrets = versions.Select(static one => JsonSerializer.SerializeToNode(one, ConfigurationText.TypeInfo))
            .SelectMany(ConfiguredValue.In).Where(static value => value.Masked != value.Value)
            .Select(static value => $"{value.Pointer}/").ToList();
        return from change in ConfigurationDiff.Between(versions[0], versions[1])
            let path = string.Join('/', change.Pointer.Split('/').Skip(2).SkipWhile(static part => part == "0"))
            select secrets.Exists(secret => secret.StartsWith($"{change.Pointer}/", StringComparison.Ordinal))
                ? new AuditChange(path, New: change.New is null ? "removed" : "changed")
                : new(path, Compact(change.Old), Compact(change.New));
    }

    private static string? Compact(string? json) =>
        json is null ? null : string.Join(' ', json.Split('\n', StringSplitOptions.TrimEntries));

    private static ConfigurationDocument WithWitness(ConfigurationDocument document, ConfiguredWitness? witness) =>
        document.Fencing?.Witness == witness ? document : WitnessSetup.With(document, witness);

    private bool HasSectionOf(string name) => ConfigurationObjects.SectionOf(name) switch
    {
        Services => document.Services is not null,
        Lists => document.AccessLists is not null,
        _ => document.Configuration is not null,
    };
}
