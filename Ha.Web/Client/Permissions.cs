namespace Ha.Web.Client;

/// <summary>The permissions of the signed-in user, as far as they are known.</summary>
/// <param name="AreKnown">False until an API has responded.</param>
/// <param name="Caller">The user; null if unknown, or if the API predates permissions and allows everything.</param>
public sealed record Permissions(bool AreKnown, Caller? Caller)
{
    public static readonly Permissions Unknown = new(AreKnown: false, null);
    public static readonly Permissions Unrestricted = new(AreKnown: true, null);

    /// <summary>Whether the user is known to have a permission.</summary>
    public bool Allow(Right right) => AreKnown && (Caller is null || Caller.Rights.Contains(right));

    /// <summary>Whether the user is known to lack a permission.</summary>
    public bool Deny(Right right) => AreKnown && !Allow(right);

    /// <summary>Applies a response of <c>GET /session</c>. A failed request changes nothing.</summary>
    public Permissions After(ApiResponse<Caller> response) => response switch
    {
        { Value: { } caller } => new(AreKnown: true, caller),
        { Fault.Status: HttpStatusCode.NotFound } when !AreKnown => Unrestricted,
        _ => this,
    };
}
