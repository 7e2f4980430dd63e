using Ha.Core.Configuration.Documents;
using Ha.Core.Monitoring.Roles;

namespace Ha.Agent.Node.Hooks;

/// <summary>
/// The role of each group whose hooks have run. It survives a restart of the agent, but not a reboot.
/// </summary>
internal sealed class RoleRecords(string runtimeDirectory)
{
    private const string StandbyOrFault = "StandbyOrFault";

    private readonly string directory = Path.Combine(runtimeDirectory, "roles");

    public RoleTracker Read(string group) => (File.Exists(PathOf(group)) ? File.ReadAllText(PathOf(group)) : "") switch
    {
        StandbyOrFault => new(group, NodeRole.Standby, mayBeFault: true),
        var text => new(group, Enum.TryParse<NodeRole>(text, out var role) ? role : null),
    };

    /// <param name="role">Null while hooks are running, so that the next agent repeats them after a crash.</param>
    public void Write(string group, NodeRole? role) => Store(group, $"{role}");

    /// <summary>For a keepalived that is not the master. Nothing outside it shows which state it is in.</summary>
    public void WriteStandbyOrFault(string group) => Store(group, StandbyOrFault);

    private void Store(string group, string text)
    {
        try
        {
            Directory.CreateDirectory(directory);
            File.WriteAllText(PathOf(group), text);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A full disk must not keep the hooks from running. The next agent runs them again.
        }
    }

    private string PathOf(string group) =>
        Path.Combine(directory, ConfigurationText.Hash(Encoding.UTF8.GetBytes(group)));
}
