namespace Ha.Core.Configuration.Documents;

/// <summary>The objects of a configuration that wait for an operator to choose one of their versions.</summary>
public static class OpenConflicts
{
    /// <summary>The services of the versions that are not in use.</summary>
    public static IEnumerable<ServiceDefinition> Services(ConfigurationDocument document) =>
        document.Conflicts.SelectMany(static unused => Alone(unused.Name, unused.Value).Services);

    /// <summary>The first object in conflict that another configuration changes; null if there is none.</summary>
    public static UnusedVersion? FindChanged(ConfigurationDocument present, ConfigurationDocument next)
    {
        if (present.Conflicts.IsEmpty) return null;
        var (before, after) = (ConfigurationObjects.Of(present), ConfigurationObjects.Of(next));
        return present.Conflicts.FirstOrDefault(unused => before[unused.Name] != after[unused.Name]);
    }

    /// <summary>Ends the conflicts in which a node has a version, with that version. The result may be invalid.
    /// </summary>
    /// <returns>Null if there is no such conflict.</returns>
    public static ConfigurationDocument? Resolve(ConfigurationDocument document, ConflictChoice choice)
    {
        var open = document.Conflicts.Where(unused => (choice.Name ?? unused.Name) == unused.Name).ToList();
        var decided = open.Where(unused => unused.Node == choice.Node || unused.InUse == choice.Node)
            .Select(static unused => unused.Name).ToHashSet();
        if (decided.Count == 0) return null;
        var chosen = open.Where(unused => unused.Node == choice.Node).DistinctBy(static unused => unused.Name)
            .ToDictionary(static unused => unused.Name, static unused => unused.Value);
        return ConfigurationObjects.Of(document).With(chosen).ToDocument() with
        {
            Version = document.Version,
            Conflicts = document.Conflicts.RemoveAll(unused => decided.Contains(unused.Name)),
        };
    }

    /// <summary>A configuration with nothing but one object.</summary>
    internal static ConfigurationDocument Alone(string name, string? value) =>
        new ConfigurationObjects([(name, value)]).ToDocument();
}
