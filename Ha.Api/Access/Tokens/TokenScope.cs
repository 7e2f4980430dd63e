namespace Ha.Api.Access.Tokens;

/// <summary>One of the two tokens that belong to the cluster and not to a user.</summary>
/// <param name="Name">Its name on the command line, on disk and between nodes.</param>
/// <param name="Actor">The name under which events and the audit log show its requests.</param>
/// <param name="HashFile">The file in the state directory with the hash of the token that was issued here.</param>
internal sealed record TokenScope(string Name, string Actor, string HashFile)
{
    public static readonly TokenScope Api = new("api", "operator", "token.json");

    /// <summary>May also power nodes off. There is no such token until an administrator creates one.</summary>
    public static readonly TokenScope Fencing = new("fencing", "operator (fencing)", "fencing-token.json");

    public static readonly ImmutableArray<TokenScope> All = [Api, Fencing];
}
