using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Ha.Core.Masking;

/// <summary>
/// Masks what a program repeats of its input, before its output becomes an error, an event or a line of the log. The
/// rest stays, because it states the cause.
/// </summary>
public static partial class ProgramOutput
{
    /// <summary>For a resource agent, a fence agent or a health check.</summary>
    public static string Mask(
        string text, ImmutableSortedDictionary<string, string> parameters, ImmutableArray<string> arguments)
    {
        if (text.Length == 0) return text;
        var input = new JsonObject
        {
            ["parameters"] = new JsonObject(parameters.Select(static pair =>
                KeyValuePair.Create(pair.Key, (JsonNode?)pair.Value))),
            ["arguments"] = new JsonArray([.. arguments.Select(static argument => (JsonNode?)argument)]),
        };
        var values = new Replacements();
        foreach (var value in ConfiguredValue.In(input).Where(static value => !SafeValues.IsSystemPath(value.Value)))
        {
            foreach (var part in value.Parts()) values.Add(part, part == value.Value ? value.Masked : SafeValues.Mask);
        }

        return values.Apply(SecretParameters.Hide(text, parameters));
    }

    /// <summary>
    /// For a validator that has read these lines. A word of theirs that is not known to be safe is masked where the
    /// output quotes it, and everywhere if it is not an ordinary word.
    /// </summary>
    public static string Mask(string text, IEnumerable<string> lines)
    {
        var printed = Word().Matches(text).Select(static word => word.Value).ToHashSet();
        HashSet<string> hidden = [], safe = [];
        foreach (var line in lines)
        {
            // A misspelled directive is the usual error, and no value.
            var end = Math.Max(HaproxyLines.SafeLength(line), Directive().Match(line).Length);
            foreach (var word in Word().Matches(line).Where(word => printed.Contains(word.Value)))
                (word.Index < end ? safe : hidden).Add(word.Value);
        }

        hidden.RemoveWhere(word => safe.Contains(word) || HaproxyLines.IsKeyword(word) || SafeValues.IsAddress(word));
        return Passage().Replace(text, passage => passage.Groups["path"] is { Success: true } path
            && SafeValues.IsSystemPath(path.Value) ? passage.Value : Word().Replace(passage.Value, word =>
                hidden.Contains(word.Value) && (passage.Groups["open"].Success || ConfiguredValue.IsUnusual(word.Value))
                    ? SafeValues.Mask : word.Value));
    }

    [GeneratedRegex(@"[\w+!$%^~*]+([.-]+[\w+!$%^~*]+)*", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex Word();

    [GeneratedRegex(@"^\s*[a-z]+([_.-][a-z]+)*(?=[\s=:;]|\z)", RegexOptions.ExplicitCapture, SafeValues.TimeoutMs)]
    private static partial Regex Directive();

    // A path, a quotation, or any other word.
    [GeneratedRegex(@"(?<![\w/:])(?<open>['""<])?(?<path>/[\w./+@-]+)(:\d+)?['"">]?"
        + @"|(?<!\w)(?<open>['""`<])[^'""`<>\n]*['""`>]|[\w+!$%^~*.-]+", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex Passage();
}
