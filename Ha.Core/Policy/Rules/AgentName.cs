namespace Ha.Core.Policy.Rules;

/// <param name="Class">For example <c>ocf</c>, <c>systemd</c>, <c>stonith</c>.</param>
/// <param name="Provider">For example <c>heartbeat</c>; empty when the class has none.</param>
/// <param name="Type">For example <c>IPaddr2</c>.</param>
public sealed record AgentName(string Class, string Provider, string Type)
{
    /// <summary>For resources without an agent.</summary>
    public static AgentName None { get; } = new("", "", "");

    public bool IsFenceDevice => Class == "stonith";
}
