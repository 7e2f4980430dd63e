namespace Ha.Agent.Hooks;

/// <summary>
/// The role of each group whose hooks have run. It survives a restart of the agent, but not a reboot.
/// </summary>
internal sealed class RoleRecords(string runtimeDirectory)
{
    private readonly string directory = Path.Combine(runtimeDirectory, "roles");

    public NodeRole? Read(string group) =>
        File.Exists(PathOf(group)) && Enum.TryParse<NodeRole>(File.ReadAllText(PathOf(group)), out var role) ? role
            : null;

    /// <param name="role">Null while hooks are running, so that the next agent repeats them after a crash.</param>
    public void Write(string group, NodeRole? role)
    {
        try
        {
            Directory.CreateDirectory(directory);
            File.WriteAllText(PathOf(group), $"{role}");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A full disk must not keep the hooks from running. The next agent runs them again.
        }
    }

    private string PathOf(string group) =>
        Path.Combine(directory, ConfigurationText.Hash(Encoding.UTF8.GetBytes(group)));
}
