using static Ha.Core.Catalog.RehearsalMessages;

namespace Ha.Core.Configuration.Rehearsals;

/// <summary>Compares two responses to a request by what a browser would notice.</summary>
public static class ResponseComparison
{
    private enum Outcome
    {
        Unknown,
        Down,
        Content,
        Redirect,
        Denied,
        Missing,
    }

    /// <summary>Whether a response shows something that a change could break.</summary>
    public static bool Serves(UrlObservation seen) => OutcomeOf(seen) is not (Outcome.Unknown or Outcome.Down);

    /// <summary>The evidence that the later response is worse; null if it is not.</summary>
    public static Message? FindWorse(RehearsedRequest request, UrlObservation before, UrlObservation after)
    {
        if (!Serves(before) || OutcomeOf(after) == Outcome.Unknown) return null;
        if (before.Certificate is CertificateValidity.Valid or CertificateValidity.Untrusted
            && !(after.Certificate <= before.Certificate))
            return RehearsalWorse(request.Url, Describe(before.Certificate), Describe(after.Certificate));
        if (!IsWorse(request, before, after)) return null;
        return RehearsalWorse(request.Client is null ? request.Url : $"{request.Url} from {request.Client}",
            Describe(before), Describe(after));
    }

    // A certificate that never fitted, as for a request by address, leaves the status to compare.
    private static Outcome OutcomeOf(UrlObservation seen) => seen switch
    {
        // The rehearsal's own requests can reach a rate limit.
        { Status: 429 } or { Status: null, Sight: Sight.Blind } => Outcome.Unknown,
        { Status: null } => seen.Sight == Sight.Served ? Outcome.Content : Outcome.Down,
        { Status: < 300 } => Outcome.Content,
        { Status: < 400 } => Outcome.Redirect,
        { Status: 401 or 403 } => Outcome.Denied,
        { Status: < 500, Responder: not Responder.Haproxy } => Outcome.Missing,
        _ => Outcome.Down,
    };

    private static bool IsWorse(RehearsedRequest request, UrlObservation before, UrlObservation after)
    {
        var (old, next) = (OutcomeOf(before), OutcomeOf(after));
        var dependsOnServers = after is not { Responder: Responder.Haproxy, Status: not (502 or 503 or 504) };
        var wasOwn = before.Responder == Responder.Haproxy;
        if (!request.IsExposed && dependsOnServers && !(wasOwn && after.Responder == Responder.Server)) return false;
        // A denial or a redirect of HAProxy has hidden how the servers respond.
        if (wasOwn && IsStated(old) && dependsOnServers && !(request.AsksAuthServer && next == Outcome.Down))
            return false;
        if (next == Outcome.Down) return true;
        if (IsStated(next) || (request.Stated.HasFlag(StatedChanges.Application) && dependsOnServers)) return false;
        if (old == next) return TargetOf(request, before) != TargetOf(request, after);
        return wasOwn ? !IsStated(old) : old != Outcome.Missing ? next != Outcome.Content : !dependsOnServers;

        bool IsStated(Outcome outcome) => (request.Stated & outcome switch
        {
            Outcome.Denied => StatedChanges.Access,
            Outcome.Redirect => StatedChanges.Access | StatedChanges.Redirect,
            _ => StatedChanges.None,
        }) != StatedChanges.None;
    }

    // The paths to which an application redirects are its own affair, and may contain a session.
    private static string? TargetOf(RehearsedRequest request, UrlObservation seen) =>
        seen.Location is not { } target || seen.Responder == Responder.Haproxy ? seen.Location
        : Uri.TryCreate(new Uri(request.Url), target, out var whole) ? whole.GetLeftPart(UriPartial.Authority) : null;

    private static string Describe(UrlObservation seen) => seen switch
    {
        { Status: null } => seen.Cause is null ? "a connection" : $"an error: {seen.Cause}",
        { Location: { } target } => $"{seen.Status} to {target}",
        { Status: 404 or 421, Responder: Responder.Haproxy } => $"{seen.Status}, because no service takes the request",
        { Status: 503, Responder: Responder.Haproxy } => "503, because no server takes the request",
        { Status: >= 400, Responder: { } responder } =>
            $"{seen.Status} from {(responder == Responder.Haproxy ? "HAProxy" : "a server")}",
        _ => $"{seen.Status}",
    };

    private static string Describe(CertificateValidity? certificate) => certificate switch
    {
        CertificateValidity.Valid => "a valid certificate",
        CertificateValidity.Untrusted => "a certificate without a trusted chain",
        CertificateValidity.WrongName => "a certificate for other names",
        CertificateValidity.Expired => "a certificate that has expired, or is not valid yet",
        null => "no TLS handshake",
    };
}
