namespace Ha.Core.Catalog;

/// <summary>Messages of an agent about the configuration and the services of its own host.</summary>
public static class HostNoticeMessages
{
    /// <summary>A validation finding, exactly as <c>ha-agent check-config</c> prints it.</summary>
    public static Message HostFinding(string finding) => Message.Of($"{finding:text}");

    public static Message HostManyFindings(int count, string first) => Message.Of(
        $"The configuration has {count} warnings, which 'ha-agent config check' lists. The first is: {first:text}");

    public static Message HostFindingCleared(string setting) =>
        Message.Of($"A change to the cluster configuration has cleared the warning about {setting}.");

    public static Message HostUnitDisabled(string unit) =>
        Message.Of($"Unit {unit} no longer starts at boot on this node.");

    public static Message HostServiceReloaded(string resource, string node, string actor) =>
        Message.Of($"Resource {resource} was reloaded on {node} by {actor}.");
}
