using Ha.Api.Access.Audit;
using Ha.Api.Access.SignIn;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Networks;

/// <summary>A change by <c>ha-api network</c>.</summary>
/// <param name="Command">The command, for the audit log.</param>
internal sealed record NetworkChange(string Command, ImmutableArray<NetworkRecord> Networks)
{
    public static readonly CommandChannel Channel = new(PeerTopics.NetworkChange, PeerTopics.NetworkChanged);

    /// <exception cref="JsonException">The text is not a change.</exception>
    public static NetworkChange Parse(string text) =>
        JsonSerializer.Deserialize(text, ApiJson.Shared.NetworkChange) is { Networks.IsDefault: false } change
            ? change : throw new JsonException("The change contains no networks.");
}

/// <summary>The service's side of <c>ha-api network</c>.</summary>
internal sealed class NetworkChangeListener(
    NetworkStore networks, AuditLog audit, AgentClient agent, ApiOptions options, ILogger<NetworkChangeListener> log)
    : CommandListener(NetworkChange.Channel, audit, agent, options, log)
{
    protected override (string Command, AuditNote Note) Describe(string text)
    {
        var (change, note) = (NetworkChange.Parse(text), new AuditNote { Target = new("setting", "networks") });
        foreach (var network in change.Networks) note.Set(network.Id, network.Admission.IsHeld() ? "added" : "removed");
        return (change.Command, note);
    }

    protected override bool Apply(string text) => networks.Apply(new(NetworkChange.Parse(text).Networks, []));
}
