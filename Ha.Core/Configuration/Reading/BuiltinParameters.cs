using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Validates the parameter names and numeric ranges of a built-in resource.</summary>
internal sealed class BuiltinParameters(string type, ImmutableArray<string> known, ImmutableArray<WholeNumber> numbers)
{
    public void Check(DocumentFindings findings, string pointer, ImmutableSortedDictionary<string, string> values)
    {
        foreach (var name in values.Keys.Where(name => !known.Contains(name)))
        {
            if (findings.IsFull) return;
            findings.Error(Pointer.To(pointer, name), $"{type} has no parameter {Quote(name)}",
                findings.Nearest(name, known) is { } near ? $"rename it to `\"{near}\"`"
                    : $"remove it (allowed parameters: {string.Join(", ", known)})");
        }

        foreach (var number in numbers)
        {
            if (!values.TryGetValue(number.Name, out var text)) continue;
            if (Unsigned.TryParse(text, out int value) && value >= number.Min && value <= number.Max) continue;
            findings.Error(Pointer.To(pointer, number.Name),
                $"{Quote(text)} is not {number.Range}",
                $"use a value such as `\"{number.Preset}\"`");
        }
    }
}
