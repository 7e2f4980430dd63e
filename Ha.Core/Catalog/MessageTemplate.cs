using System.Runtime.CompilerServices;

namespace Ha.Core.Catalog;

/// <summary>
/// Turns the interpolated string of a catalog entry into text and facts. A placeholder that is a plain name, such as
/// <c>{node}</c>, becomes a fact of that name. A computed placeholder appears only in the text. The text has
/// the <see cref="GroupName"/> of a group, and the fact its id.
/// </summary>
[InterpolatedStringHandler]
internal readonly ref struct MessageTemplate(int literalLength, int formattedCount)
{
    private readonly StringBuilder text = new(literalLength + (16 * formattedCount));

    private readonly ImmutableArray<KeyValuePair<string, string>>.Builder facts =
        ImmutableArray.CreateBuilder<KeyValuePair<string, string>>(formattedCount);

    public string Text => text.ToString();

    public ImmutableArray<KeyValuePair<string, string>> Facts => facts.DrainToImmutable();

    public void AppendLiteral(string literal) => text.Append(literal);

    /// <summary>The format <c>text</c> marks prose or process output, which does not become a fact.</summary>
    public void AppendFormatted(
        string? value, string? format = null, [CallerArgumentExpression(nameof(value))] string name = "")
    {
        text.Append(GroupName.Of(value));
        if (format != "text") AddFact(name, value);
    }

    /// <summary>The formats are <c>s</c> and <c>exact</c>; see <see cref="TimeText"/>. The fact is in ms.</summary>
    public void AppendFormatted(
        TimeSpan value, string? format = null, [CallerArgumentExpression(nameof(value))] string name = "")
    {
        text.Append(format switch
        {
            "s" => TimeText.Seconds(value),
            "exact" => TimeText.Exact(value),
            _ => TimeText.Milliseconds(value),
        });
        AddFact(name + "Ms", value.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture));
    }

    /// <summary>A list. The format <c>and</c> or <c>or</c> puts that word before the last item.</summary>
    public void AppendFormatted(IReadOnlyList<string> value, string? format = null,
        [CallerArgumentExpression(nameof(value))] string name = "")
    {
        for (var i = 0; i < value.Count; i++)
            text.Append(i == 0 ? "" : i == value.Count - 1 && format is not null ? $" {format} " : ", ")
                .Append(GroupName.Of(value[i]));
        AddFact(name, string.Join(',', value));
    }

    /// <summary>A nested message contributes its code under the name of the placeholder, and its own facts.</summary>
    public void AppendFormatted(Message? value, [CallerArgumentExpression(nameof(value))] string name = "")
    {
        if (value is null || value.IsNone) return;
        text.Append(value.Text);
        AddFact(name, value.Code);
        foreach (var (nested, fact) in value.Facts)
        {
            if (facts.All(known => known.Key != nested)) facts.Add(new(nested, fact));
        }
    }

    /// <summary>A number, a time or an enum value. An enum value is written in camel case, as in JSON.</summary>
    public void AppendFormatted<T>(
        T value, string? format = null, [CallerArgumentExpression(nameof(value))] string name = "")
        where T : struct, IFormattable
    {
        var written = value is Enum ? Message.CodeOf(value.ToString()!)
            : value.ToString(format, CultureInfo.InvariantCulture);
        text.Append(written);
        AddFact(name, written);
    }

    // The entry's own fact replaces that of a nested message.
    private void AddFact(string name, string? value)
    {
        if (string.IsNullOrEmpty(value) || !name.All(char.IsAsciiLetterOrDigit)) return;
        facts.RemoveAll(known => known.Key == name);
        facts.Add(new(name, value));
    }
}
