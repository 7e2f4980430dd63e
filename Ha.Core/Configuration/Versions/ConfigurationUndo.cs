namespace Ha.Core.Configuration.Versions;

/// <summary>Reverses one change of the configuration, and keeps the later changes of other objects.</summary>
public sealed class ConfigurationUndo(
    ConfigurationDocument before, ConfigurationDocument after, ConfigurationDocument present)
{
    private readonly ConfigurationObjects old = ConfigurationObjects.Of(before),
        changed = ConfigurationObjects.Of(after), current = ConfigurationObjects.Of(present);

    /// <summary>The objects of the change that a later one has changed again.</summary>
    public IEnumerable<string> Superseded => old.Names.Union(changed.Names)
        .Where(name => old[name] != changed[name] && current[name] != changed[name] && current[name] != old[name]);

    /// <summary>With the present version. It may be invalid, because a later object can need a removed one.</summary>
    public ConfigurationDocument Result => new ChangeSelection(changed, current, old, static _ => true).Apply()
        .ToDocument() with { Version = present.Version, Conflicts = present.Conflicts };
}
