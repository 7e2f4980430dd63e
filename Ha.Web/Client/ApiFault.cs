using System.Net.Sockets;

namespace Ha.Web.Client;

/// <summary>A failed API request, described for the user.</summary>
/// <param name="Detail">The cause and remedy; may be empty.</param>
/// <param name="TraceId">Identifies the request in the API's log.</param>
public sealed record ApiFault(ApiFaultKind Kind, string Title, string Detail, string? TraceId = null)
{
    /// <summary>An edit conflict that the dashboard has found itself.</summary>
    public static readonly ApiFault Outdated = new(ApiFaultKind.Refused, "Concurrent change", "")
    {
        Status = HttpStatusCode.PreconditionFailed,
    };

    public string Message => Detail.Length == 0 ? Title : $"{Title}: {Detail}";

    /// <summary>Whether the request only timed out, so that a retry may succeed on a busy machine.</summary>
    public bool IsLate { get; init; }

    /// <summary>The HTTP status of the response; null if there was none.</summary>
    public HttpStatusCode? Status { get; init; }

    /// <summary>The invalid fields of the request.</summary>
    public ImmutableArray<ProblemError> Errors { get; init; } = [];

    /// <summary>The risks that the request has not confirmed.</summary>
    public RiskReview? Review { get; init; }

    /// <summary>Whether the object changed after it was read.</summary>
    public bool IsOutdated => Status == HttpStatusCode.PreconditionFailed;

    /// <summary>Adds what the API has said. Pointers and trace IDs mean nothing to a user who has mistyped.</summary>
    public ApiFault With(Problem problem)
    {
        var isInput = Status == HttpStatusCode.BadRequest && !problem.Errors.IsEmpty;
        return this with
        {
            Title = isInput ? "Invalid input" : problem.Title,
            Detail = isInput ? string.Join(' ', problem.Errors.Select(Describe)) : problem.Detail,
            TraceId = Status >= HttpStatusCode.InternalServerError ? problem.TraceId : null,
            Errors = problem.Errors,
            Review = problem is { BaseVersion: { } version, Risks: { } risks } ? new(version, risks) : null,
        };
    }

    /// <summary>An error with its place in words: <c>/servers/0/tlsName</c> is "Servers 1 tls name".</summary>
    public static string Describe(ProblemError error)
    {
        var place = string.Join(' ', error.Pointer.Split(['/', '?'], StringSplitOptions.RemoveEmptyEntries)
            .Select(static part => int.TryParse(part, out var index) ? $"{index + 1}"
                : JsonNamingPolicy.KebabCaseLower.ConvertName(part).Replace('-', ' ')));
        return place.Length == 0 ? error.Detail : $"{char.ToUpperInvariant(place[0])}{place[1..]}: {error.Detail}";
    }

    public static ApiFault OfStatus(HttpStatusCode status, string api) => status switch
    {
        HttpStatusCode.Unauthorized =>
            new(ApiFaultKind.TokenRefused, "Invalid token", $"{api} rejected the token."),
        HttpStatusCode.Forbidden =>
            new(ApiFaultKind.Refused, "Permission denied", "The token lacks the required permission."),
        HttpStatusCode.TooManyRequests =>
            new(ApiFaultKind.RateLimited, "Too many requests", $"{api} is limiting requests. Wait and retry."),
        HttpStatusCode.ServiceUnavailable =>
            new(ApiFaultKind.NotReady, "Agent unavailable", $"{api} is up, but its ha-agent is not responding."),
        _ => new(ApiFaultKind.Refused, $"Status {(int)status}", $"{api} returned HTTP {(int)status}."),
    };

    public static ApiFault AgentNotRunning(string api) =>
        new(ApiFaultKind.NotReady, "Agent unavailable", $"{api} is up, but its ha-agent is not running.");

    internal static ApiFault OfException(Exception error, ApiEndpoint api)
    {
        for (var inner = error; inner is not null; inner = inner.InnerException)
        {
            if (inner is ApiException known) return known.Fault;

            // A timeout that aborted the socket call itself.
            if (inner is SocketException { SocketErrorCode: SocketError.OperationAborted or SocketError.TimedOut })
                return Late(api);
            if (inner is SocketException socket)
            {
                return Unreachable(api, socket.SocketErrorCode switch
                {
                    SocketError.ConnectionRefused => "connection refused; check that ha-api is running",
                    SocketError.HostNotFound or SocketError.TryAgain => "cannot resolve the host name",
                    SocketError.HostUnreachable or SocketError.NetworkUnreachable => "no route to host",
                    SocketError.ConnectionReset => "connection reset",
                    _ => socket.Message,
                });
            }
        }

        return api.CertificateRefusal is { } refusal
            ? new ApiFault(ApiFaultKind.CertificateRefused, "Certificate rejected", refusal)
            : error is OperationCanceledException ? Late(api)
            : Unreachable(api, error.GetBaseException().Message);
    }

    private static ApiFault Late(ApiEndpoint api) => Unreachable(api, "request timed out") with { IsLate = true };

    private static ApiFault Unreachable(ApiEndpoint api, string why) =>
        new(ApiFaultKind.Unreachable, $"{api.Name} is unreachable", why);
}

public enum ApiFaultKind
{
    Unreachable,
    CertificateRefused,
    TokenRefused,
    RateLimited,
    NotReady,
    Refused,
    Silent,
    Closed,
}

internal sealed class ApiException(ApiFault fault, Exception? inner = null) : Exception(fault.Message, inner)
{
    public ApiFault Fault { get; } = fault;
}
