using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Configuration;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Resources.Agents;

internal static class ResourcePrograms
{
    /// <summary>
    /// Warns of each executable that is rejected because a non-root user could replace it. Its service would not start
    /// on this node, and its check would fail.
    /// </summary>
    public static IEnumerable<ConfigurationFinding> FindInsecure(
        ScriptEnvironment environment, ActiveConfiguration active)
    {
        var programs = active.Groups.SelectMany(static group => group.Resources)
            .Select(resource => (resource.Id, Path: Locate(environment, resource)))
            .Concat(ConfiguredCommand.In(active, node: null).Where(static entry => entry.Command.User is null)
                .Select(static entry => (entry.Id, Path: (string?)entry.Command.Path)));
        foreach (var (id, path) in programs.DistinctBy(static one => one.Path))
        {
            if (path is not null && File.Exists(path) && ForeignWriter.On(path) is { } writer)
            {
                yield return new(FindingSeverity.Warning, path, 0, id,
                    $"it is not run because {writer.Why}; a user who replaces it could become root", writer.Command);
            }
        }
    }

    private static string? Locate(ScriptEnvironment environment, ResourceDefinition resource) => resource.Class switch
    {
        "exec" => resource.Type,
        "heartbeat" => HeartbeatScript.Locate(environment, resource.Type),
        "lsb" => LsbScript.Locate(environment, resource.Type),
        "ocf" => OcfAgents.Locate(environment.OcfRoot, resource.Provider, resource.Type),
        _ => null,
    };
}
