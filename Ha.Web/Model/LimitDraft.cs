namespace Ha.Web.Model;

/// <summary>The limit of a user, a token or a group while it is edited.</summary>
public sealed class LimitDraft(ServiceLimit? stored = null)
{
    public bool IsOn { get; set; } = stored is not null;

    public string Services { get; set; } = string.Join(", ", stored?.Services ?? []);

    public string Hosts { get; set; } = string.Join(", ", stored?.Hosts ?? []);

    /// <summary>What a requested limit means, for a confirmation.</summary>
    public static string[] Effects(ServiceLimit? requested) => requested is null ? []
        : requested.Remove == true ? ["The limit ends: all services and the cluster become accessible."]
        : [$"Limited to {requested.Describe()}. Other services and the cluster are not accessible."];

    /// <summary>For a list of users; empty without a limit.</summary>
    public static string Suffix(ServiceLimit? limit) => limit is null ? "" : $" of {limit.Describe()}";

    /// <param name="isPossible">False for the roles and permissions that cannot be limited.</param>
    public ServiceLimit? ToRequest(bool isPossible = true) =>
        IsOn && isPossible ? ServiceLimit.Of(Split(Services), Split(Hosts))
        : stored is null ? null : ServiceLimit.Removal;

    private static string[] Split(string text) => text.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries);
}
