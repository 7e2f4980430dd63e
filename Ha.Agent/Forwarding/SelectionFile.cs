using Ha.Agent.Linux.Hosting;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>Keeps the choice of servers for the next agent, which would otherwise have to guess.</summary>
internal sealed class SelectionFile
{
    private readonly string path;
    private string saved;

    public SelectionFile(string path)
    {
        (this.path, saved) = (path, File.Exists(path) ? File.ReadAllText(path) : "");
        foreach (var (line, ids) in saved.Split('\n').Zip([Selection.InUse, Selection.Excluded]))
            ids.AddRange(line.Split(' ').Select(static word => Unsigned.Parse<uint>(word)).OfType<uint>());
    }

    public ServerSelection Selection { get; } = new();

    /// <param name="configured">The ids of all servers. Others are forgotten.</param>
    public void Save(IReadOnlyCollection<uint> configured)
    {
        Selection.InUse.IntersectWith(configured);
        Selection.Excluded.IntersectWith(configured);
        var text = $"{string.Join(' ', Selection.InUse)}\n{string.Join(' ', Selection.Excluded)}\n";
        if (text != saved && FileErrors.Catch(() => File.WriteAllText(path, text)) is null) saved = text;
    }
}
