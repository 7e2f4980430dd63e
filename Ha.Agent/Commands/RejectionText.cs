using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Prints each error of a rejected change once, with the option or the field that it concerns.</summary>
internal static class RejectionText
{
    /// <param name="options">Those that have set the fields; none if the user wrote JSON.</param>
    public static string Of(ChangeRejection rejection, IEnumerable<Option> options)
    {
        var names = options.Select(static option => option.Name).ToHashSet(StringComparer.Ordinal);
        var heading = $"rejected ({ValueText.Of(rejection.Kind)}): ";
        return rejection.Errors is [var only] && only.Detail == rejection.Detail ? heading + Describe(only, names)
            : heading + rejection.Detail
                + string.Concat(rejection.Errors.Select(error => $"\nerror: {Describe(error, names)}"));
    }

    // An error in the object's name needs no place.
    private static string Describe(ProblemError error, HashSet<string> options) =>
        error.Pointer is "" or "/id" or "/name" ? error.Detail
            : $"{OptionOf(error.Pointer, options) ?? FieldOf(error.Pointer)}: {error.Detail}";

    // Options are named after their fields: /check/path is --check-path, and /servers/0/address is --server.
    private static string? OptionOf(string pointer, HashSet<string> options)
    {
        var words = pointer.Split('/').Where(static part => !IsIndex(part))
            .SkipWhile(static part => part is "access" or "acme" or "pathRules")
            .Select(JsonNamingPolicy.KebabCaseLower.ConvertName).ToList();
        return ((int[])[2, 1]).Select(count => $"--{string.Join('-', words.Take(count))}")
            .SelectMany(static name => new[] { name, name.TrimEnd('s') }).FirstOrDefault(options.Contains);
    }

    private static string FieldOf(string pointer) => string.Concat(
        pointer.Split('/').Skip(1).Select(static part => IsIndex(part) ? $"[{part}]" : $".{part}")).TrimStart('.');

    private static bool IsIndex(string part) => part.All(char.IsAsciiDigit);
}
