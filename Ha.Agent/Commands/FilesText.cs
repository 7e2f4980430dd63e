using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

internal static class FilesText
{
    /// <summary>An error as <c>error: NODE: FILE:LINE: MESSAGE</c>, without the parts that are unknown.</summary>
    public static string Error(FileError error)
    {
        var place = error is { Path: not null, Line: { } line } ? $"{error.Path}:{line}" : error.Path;
        return string.Join(": ",
            new[] { "error", error.Node, place, error.Message }.Where(static part => !string.IsNullOrEmpty(part)));
    }

    /// <summary>The sets with their nodes and files; generated files only if <paramref name="verbose"/>.</summary>
    public static string Sets(ImmutableArray<FileSet> sets, bool verbose) => sets.IsEmpty
        ? "No file is managed. 'ha-agent files add --help' shows how to add one.\n"
        : string.Join('\n', sets.Select(set => Set(set, verbose)));

    public static string History(ImmutableArray<FileSetVersion> history) => history.IsEmpty
        ? "The set has no version yet.\n"
        : new StringBuilder().AppendTable(["VERSION", "TIME", "AUTHOR", "CHANGED", "REASON"],
            history.Select(static entry => new[]
            {
                $"{entry.Version}", ValueText.LocalTime(entry.At), entry.Author,
                ValueText.Some([.. entry.Changed.Select(static path => Path.GetFileName(path))]), entry.Reason,
            })).ToString();

    /// <summary>The differences in the unified format.</summary>
    public static string Differences(ImmutableArray<FileDifference> differences)
    {
        var text = new StringBuilder();
        foreach (var file in differences)
        {
            text.AppendLine($"--- {file.Path}").AppendLine($"+++ {file.Path}");
            foreach (var hunk in Hunks(file.Lines))
            {
                text.AppendLine($"@@ -{Range(hunk, static line => line.Before)} "
                    + $"+{Range(hunk, static line => line.After)} @@");
                foreach (var line in hunk)
                    text.Append(line.Before is null ? '+' : line.After is null ? '-' : ' ').AppendLine(line.Text);
            }

            if (file.Remark is { } remark) text.AppendLine($"({remark})");
        }

        return text.Length == 0 ? "no difference\n" : text.ToString();
    }

    private static List<List<ComparedLine>> Hunks(ImmutableArray<ComparedLine> lines)
    {
        List<List<ComparedLine>> hunks = [];
        int? previous = null;
        foreach (var line in lines)
        {
            if (hunks.Count == 0 || line.Before > previous + 1) hunks.Add([]);
            hunks[^1].Add(line);
            previous = line.Before ?? previous;
        }

        return hunks;
    }

    private static string Range(List<ComparedLine> hunk, Func<ComparedLine, int?> number) =>
        $"{hunk.Min(number) ?? 0},{hunk.Count(line => number(line) is not null)}";

    private static string Set(FileSet set, bool verbose)
    {
        var text = new StringBuilder().AppendLine(set.Version == 0 ? $"{set.Name}: no file is managed yet"
            : $"{set.Name}: version {set.Version} in {string.Join(", ", set.Definition.Directories)}");
        if (set.Definition.Validate is [_, ..] validate) text.AppendLine($"  validate: {string.Join(' ', validate)}");
        if (set.Definition.Reload is [_, ..] reload) text.AppendLine($"  reload: {string.Join(' ', reload)}");
        if (set.Version > 0)
        {
            text.AppendTable(["NODE", "STATE", "VERSION", "DETAILS"], set.Nodes.Select(static node => new[]
            {
                node.Node, ValueText.Of(node.State).ToUpperInvariant(), $"{node.Version}", node.Problem ?? "",
            }));
        }

        var shown = set.Files.Where(file => verbose || file.Origin == FileOrigin.User).ToList();
        if (shown.Count > 0)
        {
            text.AppendTable(["FILE", "BYTES", "ORIGIN", "DETAILS"], shown.Select(static file => new[]
            {
                file.Path, $"{file.Size}", ValueText.Of(file.Origin), file.IsSecret ? "write-only" : "",
            }));
        }

        if (set.Files.Length - shown.Count is > 0 and var hidden)
            text.AppendLine().AppendLine($"Files of services and certificates: {hidden}; --verbose lists them.");
        text.AppendSection("Changed on disk (see 'ha-agent files diff --drift NODE', then adopt or overwrite)",
            set.Nodes.SelectMany(static node => node.Drifted.Select(path => $"{node.Node}: {path}")));
        text.AppendSection("Loaded but not managed ('ha-agent files add PATH' adds one)", set.Unmanaged);
        if (set.Conflict is { } lost)
        {
            text.AppendSection(
                $"Conflict: version {lost.Version} of {lost.Author} ({ValueText.LocalTime(lost.At)}) was "
                + "superseded after a network partition. It changed", lost.Changed.DefaultIfEmpty("no file"));
        }

        if (set.Rollout is { State: not RolloutState.Succeeded } rollout)
        {
            text.AppendSection($"Latest rollout ({ValueText.Of(rollout.State)})", rollout.Steps
                .Select(static step => $"{ValueText.Of(step.Action)} on {step.Node}  {ValueText.Of(step.State)}")
                .Concat(rollout.Errors.Select(Error)).DefaultIfEmpty("queued"));
        }

        return text.ToString();
    }
}
