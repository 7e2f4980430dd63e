namespace Ha.Core.Configuration.Documents;

/// <summary>Version of a configuration: compared epoch first.</summary>
/// <param name="Epoch">Increases when an operator changes the configuration.</param>
/// <param name="Update">Increases when the cluster itself changes it; starts at 0 in each epoch.</param>
public readonly record struct ConfigurationVersion(long Epoch, long Update) : IComparable<ConfigurationVersion>
{
    /// <summary>Older than any other version.</summary>
    public static ConfigurationVersion None => default;

    public int CompareTo(ConfigurationVersion other) =>
        Epoch != other.Epoch ? Epoch.CompareTo(other.Epoch) : Update.CompareTo(other.Update);

    public static bool operator >(ConfigurationVersion left, ConfigurationVersion right) => left.CompareTo(right) > 0;

    public static bool operator <(ConfigurationVersion left, ConfigurationVersion right) => left.CompareTo(right) < 0;

    public static bool operator >=(ConfigurationVersion left, ConfigurationVersion right) =>
        left.CompareTo(right) >= 0;

    public static bool operator <=(ConfigurationVersion left, ConfigurationVersion right) =>
        left.CompareTo(right) <= 0;

    public static bool TryParse(string text, out ConfigurationVersion version)
    {
        version = None;
        var dot = text.IndexOf('.', StringComparison.Ordinal);
        if (dot < 0 || !Unsigned.TryParse(text.AsSpan(0, dot), out long epoch)
            || !Unsigned.TryParse(text.AsSpan(dot + 1), out long update)) return false;
        version = new ConfigurationVersion(epoch, update);
        return true;
    }

    public override string ToString() => $"{Epoch}.{Update}";
}
