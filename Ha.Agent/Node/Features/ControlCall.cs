using Ha.Core.Contracts;

namespace Ha.Agent.Node.Features;

/// <summary>One request on the control socket.</summary>
/// <param name="User">The client's user, as the kernel identifies it.</param>
internal sealed record ControlCall(ControlRequest Request, string User, CancellationToken Cancellation)
{
    private const int MaxActor = 64;

    /// <summary>A successful reply without content.</summary>
    public ControlReply Reply => new() { Id = Request.Id };

    public string Actor => ActorOf(Request.Actor ?? "");

    /// <summary>The user, followed by the name that the client supplies, such as the API's user.</summary>
    public string ActorOf(string claimed)
    {
        var clean = string.Concat(claimed.Where(static c => !char.IsControl(c))).Trim();
        if (clean.Length > MaxActor) clean = clean[..MaxActor];
        return clean.Length == 0 ? User : $"{User} ({clean})";
    }

    public ControlReply Fail(string error) => Reply with { Error = error };

    public ControlReply Refuse(CommandRejection why) => Reply with { Answer = new(null, why) };
}
