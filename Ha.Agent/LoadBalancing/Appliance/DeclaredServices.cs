using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Appliance;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Agent.LoadBalancing.Appliance;

/// <summary>Derives the next configuration from an appliance document, with the conveniences of a single change.
/// </summary>
internal sealed class DeclaredServices(
    ServiceHost host, ServiceGenerator generator, ServicePlanner planner, ClusterFacts facts)
{
    /// <summary>Asking the servers of a service can take seconds.</summary>
    private const int MaxReviewed = 10;

    /// <summary>Includes a migration that is not stored yet, so that the document alone defines each service.</summary>
    public ApplianceDocument Export(ConfigurationDocument present) =>
        DeclaredConfiguration.Export(generator.Migrated(present));

    /// <summary>The present configuration if nothing differs, or if there is an error.</summary>
    public ConfigurationDocument Plan(ApplianceDocument document, ConfigurationDocument present, ApplianceReview review)
    {
        var declared = new DeclaredConfiguration(Complete(document, present, review));
        if (review.Errors.Count > 0) return present;

        var next = declared.MergeInto(present, review);
        // A declared configuration has all virtual IPs. Otherwise an edited address would return as a second one.
        if (document.Configuration is null) next = WithVirtualIps(next, document.Services ?? [], review);
        return review.Errors.Count > 0 ? present
            : Validate(present, next, review, errors => declared.Locate(next, errors));
    }

    /// <summary>Lists the changes to a configuration. Returns the present one if there are none, or an error.</summary>
    public ConfigurationDocument Validate(ConfigurationDocument present, ConfigurationDocument next,
        ApplianceReview review, Func<IEnumerable<ProblemError>, IEnumerable<ProblemError>> locate)
    {
        if (DeclaredConfiguration.Compare(present, next).ToList() is not [_, ..] changes) return present;

        var proposed = ProposedConfiguration.ReadEdit(ConfigurationText.Write(next), facts, present);
        if (review.Reject("", locate(proposed.Refusal?.Errors ?? [])))
        {
            var pruned = changes.FindAll(static change => change.Action == ObjectAction.Delete);
            if (pruned.Count > 0)
                review.Errors.Add(new("", $"this would delete {NameList.Of([.. pruned.Select(one => one.Name)])}"));
            return present;
        }

        review.Changes.AddRange(changes);
        review.Warnings.AddRange(proposed.Reading.Findings
            .Concat(RestartedResources.Find(DocumentCompiler.Compile(present, facts.Nodes), proposed.Reading.Active!))
            .Select(static one => $"{one.Problem}; {one.Advice}."));
        return proposed.Reading.Document!;
    }

    /// <summary>What the changed services risk. Blocks while it asks servers.</summary>
    public IEnumerable<string> Warnings(
        ConfigurationDocument present, ConfigurationDocument next, Func<string, FileSetContent?> files)
    {
        var (topology, risks) = (new ServiceTopology(next), new ChangeWarnings(host, generator));
        AccessReview before = new(new ServiceTopology(present).Services), after = new(topology.Services);
        var unchanged = ServiceEquality.Unchanged(present, next);
        var changed = topology.Services.Where(service => !unchanged.ContainsKey(service.Id)).ToList();
        return after.RevocationsSince(before)
            .Concat(after.ChangedSince(before).SelectMany(id => after.Exposures(id, includesOtherHosts: true)))
            .Concat(changed.SelectMany(risks.ReviewOf(new(present), topology).Of))
            .Concat(changed.SelectMany(service => ServiceCheckTiming.Warnings(service, next)))
            .Concat(from service in changed
                group service by topology.HaproxyOf(service)! into served
                let warnings = files(served.Key) is { } content ? generator.WarningsOf(topology, content) : null
                from service in served
                from warning in warnings?.Of(service) ?? []
                select $"{service.Id}: {warning}")
            .Concat(changed.Take(MaxReviewed).SelectMany(service => risks.OfServers(service, new(present), topology)
                .Select(warning => $"{service.Id}: {warning}")));
    }

    public IEnumerable<string> Warnings(FileChange change, ConfigurationDocument next) =>
        new FileReview(host).Of(change, next);

    /// <summary>The lines of the files that a configuration generates, by path.</summary>
    public Dictionary<string, string[]> GeneratedLines(
        ConfigurationDocument next, Func<string, FileSetContent?> files) =>
        new ServiceTopology(next).Haproxies.Select(files).OfType<FileSetContent>()
            .SelectMany(content => generator.Generate(next, content).Files)
            .ToDictionary(static file => file.Path, static file => Encoding.UTF8.GetString(file.Content).Split('\n'));

    private static ApplianceDocument Complete(
        ApplianceDocument document, ConfigurationDocument present, ApplianceReview review)
    {
        var services = present.Services.ToDictionary(static service => service.Id);
        var lists = present.AccessLists.ToDictionary(static list => list.Id, ServiceMasks.AsService);
        return document with
        {
            Services = document.Services?.Select((service, index) =>
            {
                var (stored, at) = (services.GetValueOrDefault(service.Id), $"/services/{index}");
                var complete = WithSecrets(service, stored, at);
                if (stored is null || !ServiceEquality.AreEqual(stored, complete))
                {
                    review.Reject(at, ConfigurationReader.CheckService(complete)
                        .Where(static finding => finding.Severity == FindingSeverity.Error)
                        .Select(static error => new ProblemError(error.Pointer, $"{error.Problem}; {error.Advice}")));
                }

                return complete;
            }).ToImmutableArray(),
            AccessLists = document.AccessLists?.Select((list, index) => list with
            {
                Access = AccessRules.Of(WithSecrets(
                    ServiceMasks.AsService(list), lists.GetValueOrDefault(list.Id), $"/accessLists/{index}/access")),
            }).ToImmutableArray(),
        };

        ServiceDefinition WithSecrets(ServiceDefinition service, ServiceDefinition? stored, string at)
        {
            if (review.Reject(at, ServicePasswords.FindErrors(service))) return service;

            service = ServiceMasks.Restore(ServicePasswords.Hash(service, stored), stored);
            if (ServiceMasks.Secrets(service).Any(ServiceFields.IsMask))
                review.Errors.Add(ApplianceReview.NothingStored(at));
            return service;
        }
    }

    private ConfigurationDocument WithVirtualIps(
        ConfigurationDocument next, ImmutableArray<ServiceDefinition> declared, ApplianceReview review)
    {
        var topology = new ServiceTopology(next);
        foreach (var listener in declared.SelectMany(ServiceListener.Of)
            .ExceptBy(topology.VirtualIps.Keys, static listener => listener.Address.Host))
        {
            if (planner.CheckNewAddress(listener.Address.Host, next) is { } problem)
                review.Errors.Add(new($"/services/{declared.IndexOf(listener.Service)}{listener.Field}", problem));
            else if (topology.HaproxyOf(listener.Service) is { } haproxy)
                next = ServiceAddresses.Add(next, haproxy, listener.Address.Host);
        }

        return next;
    }
}
