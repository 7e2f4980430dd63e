using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Rest.Problems;

internal static class ProblemMapping
{
    private static readonly TimeSpan BusyRetry = TimeSpan.FromSeconds(2);

    public static ProblemResult ToProblem(this CommandRejection rejection)
    {
        var type = rejection.Code switch
        {
            RejectionCode.UnknownNode => ProblemType.UnknownNode,
            RejectionCode.UnknownGroup => ProblemType.UnknownGroup,
            RejectionCode.NodeNotOnline => ProblemType.NodeNotOnline,
            RejectionCode.NodeInStandby => ProblemType.NodeInStandby,
            RejectionCode.NoOtherNode => ProblemType.NoOtherNode,
            RejectionCode.WrongBelief => ProblemType.WrongBelief,
            RejectionCode.NotReady => ProblemType.NotReady,
            RejectionCode.Malformed => ProblemType.MalformedRequest,
            RejectionCode.Busy => ProblemType.Busy,
            RejectionCode.Blocked => ProblemType.Blocked,
            RejectionCode.VersionConflict => ProblemType.VersionConflict,
            RejectionCode.InvalidConfiguration => ProblemType.InvalidConfiguration,
            RejectionCode.UnknownVersion => ProblemType.UnknownVersion,
            RejectionCode.UnknownResource => ProblemType.UnknownResource,
            RejectionCode.WrongResourceType => ProblemType.WrongResourceType,
            RejectionCode.TooManyIntents => ProblemType.TooManyIntents,
            RejectionCode.ConfigurationDrift => ProblemType.ConfigurationDrift,
            RejectionCode.CannotBeFenced => ProblemType.CannotBeFenced,
            RejectionCode.ServiceWouldStop => ProblemType.ServiceWouldStop,
            RejectionCode.UnknownServer => ProblemType.UnknownServer,
            RejectionCode.Unconfirmed => ProblemType.ConfirmationNeeded,
        };
        return new ProblemResult(type, rejection.Detail)
        {
            Errors = rejection.Errors,
            RetryAfter = rejection.Code == RejectionCode.Busy ? BusyRetry : null,
        };
    }

    public static ProblemResult ToProblem(this ChangeRejection rejection) => new(rejection.Kind switch
    {
        ChangeRejectionKind.Invalid => ProblemType.InvalidChange,
        ChangeRejectionKind.NotFound => ProblemType.NotFound,
        ChangeRejectionKind.Forbidden => ProblemType.Forbidden,
        ChangeRejectionKind.TooLarge => ProblemType.TooLarge,
        ChangeRejectionKind.Outdated => ProblemType.PreconditionFailed,
        ChangeRejectionKind.Conflict => ProblemType.Conflict,
        ChangeRejectionKind.Unavailable => ProblemType.ChangeUnavailable,
        ChangeRejectionKind.Unconfirmed => ProblemType.ConfirmationNeeded,
    }, rejection.Detail)
    {
        Review = rejection.Review,
        Errors = rejection.Errors,
        RetryAfter = rejection.Kind == ChangeRejectionKind.Unavailable ? BusyRetry : null,
    };

    public static ProblemResult ToProblem(this AgentUnavailableException error) => new(error.Fault switch
    {
        AgentFault.NotRunning => ProblemType.AgentNotRunning,
        AgentFault.NoResponse => ProblemType.AgentNoAnswer,
        AgentFault.Refused => ProblemType.AgentRefused,
    }, error.Message);

    /// <summary>Null for an unexpected exception, which the caller logs.</summary>
    public static ProblemResult? ForException(Exception error) => error switch
    {
        AgentUnavailableException agent => agent.ToProblem(),
        BadHttpRequestException request => ForBadRequest(request),
        _ when SqliteFault.IsStorageFault(error) => new ProblemResult(ProblemType.StorageUnavailable,
            "The API database on this node is unavailable. Retry shortly, or use another node."),
        _ => null,
    };

    /// <summary>The problem for a framework response without a body.</summary>
    public static ProblemResult ForStatus(int status) => status switch
    {
        400 => new ProblemResult(ProblemType.MalformedRequest, "The request is malformed."),
        401 => new ProblemResult(ProblemType.Unauthorized, ProblemType.Unauthorized.Help),
        403 => new ProblemResult(ProblemType.Forbidden, ProblemType.Forbidden.Help),
        404 => new ProblemResult(ProblemType.NotFound, ProblemType.NotFound.Help),
        405 => new ProblemResult(ProblemType.MethodNotAllowed, ProblemType.MethodNotAllowed.Help),
        413 => new ProblemResult(ProblemType.TooLarge, ProblemType.TooLarge.Help),
        415 => new ProblemResult(ProblemType.UnsupportedMediaType, ProblemType.UnsupportedMediaType.Help),
        429 => new ProblemResult(ProblemType.TooManyRequests, ProblemType.TooManyRequests.Help),
        500 => new ProblemResult(ProblemType.InternalError, ProblemType.InternalError.Help),
        _ => new ProblemResult(ProblemType.OtherError, $"The request failed with status {status}.")
        {
            OtherStatus = status,
        },
    };

    private static ProblemResult ForBadRequest(BadHttpRequestException error) => error switch
    {
        { StatusCode: not 400 } => ForStatus(error.StatusCode),
        { InnerException: JsonException json } => ProblemResult.Malformed(
            [new ProblemError(ToPointer(json.Path), Explain(json))]),
        _ => new ProblemResult(ProblemType.MalformedRequest,
            "The request is malformed: " + (error.Message.Contains("body was not provided", StringComparison.Ordinal)
                ? "a JSON body is required." : "it cannot be parsed.")),
    };

    /// <summary>Rewords the serializer's messages, which name internal types.</summary>
    private static string Explain(JsonException error)
    {
        const string Missing = "missing required properties including: ";
        if (error.Message.IndexOf(Missing, StringComparison.Ordinal) is var at and >= 0)
            return $"Required but missing: {error.Message[(at + Missing.Length)..].Split(". ")[0].TrimEnd('.')}.";
        if (error.Message.Contains("could not be mapped", StringComparison.Ordinal)) return "Unknown field.";
        if (error.Message.Contains("could not be converted", StringComparison.Ordinal))
            return AcceptedValues.Of(error);
        return "Invalid JSON.";
    }

    /// <summary>From the serialiser's path (<c>$.a[0]</c>) to a JSON pointer (<c>/a/0</c>).</summary>
    internal static string ToPointer(string? path) => path is null or "$"
        ? ""
        : path[1..].Replace("['", "/", StringComparison.Ordinal).Replace("']", "", StringComparison.Ordinal)
            .Replace('.', '/').Replace('[', '/').Replace("]", "", StringComparison.Ordinal);
}
