using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Files;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>The file from which a new worker loads the states of the generated servers.</summary>
/// <param name="Config">All files and directories of the HAProxy.</param>
internal sealed record ServerStateFile(GeneratedLayout Layout, string Config)
{
    /// <summary>HAProxy warns of each state that it loads, so with <c>zero-warning</c> it would not start.</summary>
    private bool CanBeLoaded => !HaproxyFiles.Lines(HaproxyFiles.Parsed(Config))
        .Any(static line => line.AsSpan().TrimStart().StartsWith("zero-warning", StringComparison.Ordinal));

    public List<ServerState> Read() =>
        ServerState.Parse(FileErrors.OrDefault(() => File.ReadAllText(Layout.ServerStateFile)) ?? "");

    /// <returns>False if the disk is full or read-only, which must not keep HAProxy from starting.</returns>
    public bool TryWrite(List<ServerState> states) => !File.Exists(Layout.ServicesFile) || FileErrors.Catch(() =>
    {
        var lines = states.Count > 0 && CanBeLoaded ? string.Concat(states.Select(static one => one.ToLine())) : "";
        if (lines.Length > 0 || FileStatus.Of(Layout.ServerStateFile)?.Length != ServerState.Header.Length)
            File.WriteAllText(Layout.ServerStateFile, ServerState.Header + lines);
    }) is null;

    /// <summary>Precedes a search of HAProxy's files, for which a new file in their directory is a change.</summary>
    public void Create()
    {
        if (!File.Exists(Layout.ServerStateFile)) TryWrite([]);
    }

    /// <summary>For a validation: the states may have been saved before <c>zero-warning</c> was added.</summary>
    public void ClearIfFatal()
    {
        if (!FileErrors.OrDefault(() => CanBeLoaded)) TryWrite([]);
    }
}
