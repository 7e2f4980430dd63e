using Ha.Agent.ManagedFiles.Files;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Loading certificates is most of a large validation, so those that HAProxy has accepted are left out.
/// </summary>
internal static class CertificateLists
{
    /// <summary>Reduces the generated lists to their default, and to what is new. Call it in a staged view.</summary>
    public static void Abridge(
        StagedView view, HaproxyFiles files, GeneratedLayout layout, List<GeneratedChange> changes)
    {
        foreach (var path in files.Paths.Where(layout.Contains)
            .Where(static path => Path.GetExtension(path) == ".certificates"))
        {
            var lines = File.ReadAllLines(path);
            var known = changes.Find(file => file.Path == path) is { } list ? list.Before?.Split('\n') ?? [] : lines;
            var accepted =
                known.Where(line => !changes.Exists(file => line.Contains(file.Path, StringComparison.Ordinal)));
            view.Replace(path, lines.Take(1).Concat(lines.Skip(1).Except(accepted)));
        }
    }
}
