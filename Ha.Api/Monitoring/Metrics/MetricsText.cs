using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>
/// Writes the Prometheus text format (0.0.4). Call <see cref="Family"/> and then write all its series, because the
/// format requires them to be contiguous.
/// </summary>
internal sealed class MetricsText
{
    private readonly StringBuilder text = new();
    private string name = "";

    /// <summary>Begins a family of gauges.</summary>
    /// <param name="family">The metric name, ending in its unit.</param>
    public MetricsText Family(string family, string help) => Begin(family, help, "gauge");

    /// <summary>Begins a family of counters, whose name ends in <c>_total</c>.</summary>
    public MetricsText Counter(string family, string help) => Begin(family, help, "counter");

    /// <summary>Begins a family of histograms, whose series <see cref="Distribution"/> writes.</summary>
    public MetricsText Histogram(string family, string help) => Begin(family, help, "histogram");

    /// <summary>An enum value as a label value, spelled as in JSON.</summary>
    public static string Word<TEnum>(TEnum value) where TEnum : struct, Enum =>
        JsonNamingPolicy.CamelCase.ConvertName(value.ToString());

    private MetricsText Begin(string family, string help, string type)
    {
        name = family;
        text.Append("# HELP ").Append(family).Append(' ').Append(help).Append('\n')
            .Append("# TYPE ").Append(family).Append(' ').Append(type).Append('\n');
        return this;
    }

    public void Value(double value, params ReadOnlySpan<(string Name, string Value)> labels) =>
        Sample("", value, labels);

    /// <summary>The buckets, the sum and the count of one histogram.</summary>
    public void Distribution(Distribution values, params ReadOnlySpan<(string Name, string Value)> labels)
    {
        foreach (var (bound, count) in values.Buckets)
            Sample("_bucket", count, [.. labels, ("le", bound.ToString(CultureInfo.InvariantCulture))]);
        Sample("_bucket", values.Count, [.. labels, ("le", "+Inf")]);
        Sample("_sum", values.Sum, labels);
        Sample("_count", values.Count, labels);
    }

    private void Sample(string suffix, double value, ReadOnlySpan<(string Name, string Value)> labels)
    {
        text.Append(name).Append(suffix);
        for (var i = 0; i < labels.Length; i++)
        {
            text.Append(i == 0 ? '{' : ',').Append(labels[i].Name).Append("=\"");
            foreach (var letter in labels[i].Value)
            {
                _ = letter switch
                {
                    '\\' => text.Append(@"\\"),
                    '"' => text.Append("\\\""),
                    '\n' => text.Append("\\n"),
                    _ => text.Append(letter),
                };
            }
            text.Append('"');
        }
        if (!labels.IsEmpty) text.Append('}');
        text.Append(' ').Append(value.ToString(CultureInfo.InvariantCulture)).Append('\n');
    }

    public void Flag(bool value, params ReadOnlySpan<(string Name, string Value)> labels) =>
        Value(value ? 1 : 0, labels);

    /// <summary>One series per possible state, 1 for the current one, so that alerts need no numeric codes.</summary>
    public void State<TState>(TState present, params ReadOnlySpan<(string Name, string Value)> labels)
        where TState : struct, Enum
    {
        foreach (var state in Enum.GetValues<TState>())
            Flag(EqualityComparer<TState>.Default.Equals(state, present), [.. labels, ("state", Word(state))]);
    }

    public override string ToString() => text.ToString();
}
