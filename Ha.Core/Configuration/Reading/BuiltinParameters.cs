using System.Globalization;
using Ha.Core.Model;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>What is checked in the same way for every built-in resource: names and numbers of its parameters.</summary>
/// <param name="type">The resource's type, for messages.</param>
/// <param name="known">Its parameters.</param>
/// <param name="numbers">Those that are whole numbers.</param>
internal sealed class BuiltinParameters(string type, ImmutableArray<string> known, ImmutableArray<WholeNumber> numbers)
{
    /// <summary>Reports parameters that it does not have, and numbers out of their bounds.</summary>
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
            if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value)
                && value >= number.Least && value <= number.Most) continue;
            findings.Error(Pointer.To(pointer, number.Name),
                $"{Quote(text)} is not a whole number of {number.Unit} from {number.Least} to {number.Most}",
                $"use a value such as `\"{number.Preset}\"`");
        }
    }
}
