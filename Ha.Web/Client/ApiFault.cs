using System.Net;
using System.Net.Sockets;

namespace Ha.Web.Client;

/// <summary>Why an API did not do what it was asked, for the person at the screen.</summary>
/// <param name="Kind">What went wrong, for the program.</param>
/// <param name="Title">What went wrong, in a few words.</param>
/// <param name="Detail">What is known about it and what to do; may be empty.</param>
/// <param name="TraceId">Where to find it in the log of that API; null when unknown.</param>
public sealed record ApiFault(ApiFaultKind Kind, string Title, string Detail, string? TraceId = null)
{
    /// <summary>Both parts as one text.</summary>
    public string Sentence => Detail.Length == 0 ? Title : $"{Title}: {Detail}";

    /// <summary>Whether it only did not answer in time: its machine may be busy, and answer the next time.</summary>
    public bool IsLate { get; init; }

    /// <summary>The HTTP status of the response; null if there was none.</summary>
    public HttpStatusCode? Status { get; init; }

    /// <summary>The invalid fields of the request.</summary>
    public ImmutableArray<ProblemError> Errors { get; init; } = [];

    /// <summary>Whether the object changed after it was read.</summary>
    public bool IsOutdated => Status == HttpStatusCode.PreconditionFailed;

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

    /// <summary>Says what an exception of a connection means.</summary>
    internal static ApiFault OfException(Exception error, ApiEndpoint api)
    {
        for (var inner = error; inner is not null; inner = inner.InnerException)
        {
            if (inner is ApiException known)
            {
                return known.Fault;
            }

            // A limit that ends a call of the socket itself.
            if (inner is SocketException { SocketErrorCode: SocketError.OperationAborted or SocketError.TimedOut })
            {
                return Late(api);
            }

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

/// <summary>Kinds of <see cref="ApiFault"/>.</summary>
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

/// <summary>An API fault on its way to the feed.</summary>
internal sealed class ApiException(ApiFault fault, Exception? inner = null) : Exception(fault.Sentence, inner)
{
    public ApiFault Fault { get; } = fault;
}
