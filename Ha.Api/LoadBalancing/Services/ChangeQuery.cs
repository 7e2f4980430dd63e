using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>The query parameters of every request that starts a rollout.</summary>
internal sealed record ChangeQuery
{
    public const string ReasonName = "reason";

    public static readonly ImmutableArray<KnownParameter> Parameters =
    [
        new(ReasonName, "The reason, stored with the new version. At most 512 characters."),
        new("wait",
            "Respond when the rollout has ended: with 200, or with a problem that names the node, file and line. If " +
            "the outcome is still unknown after two minutes, the response is 202, as it is without this parameter.",
            ["true", "false"]),
        new("force", "Proceed even if a site would get worse.", ["true", "false"]),
    ];

    public string? Reason { get; init; }

    public string? Wait { get; init; }

    public string? Force { get; init; }

    public ControlRequest AppliedTo(ControlRequest request) =>
        Force == "true" ? request with { Force = true } : request;
}
