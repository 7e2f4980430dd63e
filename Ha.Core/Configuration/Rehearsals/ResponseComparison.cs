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

    /// <summary>The evidence that the later visit is worse; null if it is not.</summary>
    /// <param name="before">The response, and those to the redirects that <see cref="RedirectTargets"/> follows.
    /// </param>
    public static Message? FindWorse(
        RehearsedRequest request, IReadOnlyList<UrlObservation> before, IReadOnlyList<UrlObservation> after)
    {
        var (old, next) = (before[0], after[0]);
        if (!Serves(old) || OutcomeOf(next) == Outcome.Unknown) return null;
        if (FindWorseCertificate(request, old, next) is { } rejected) return rejected;
        var url = request.Client is null ? request.Url : $"{request.Url} from {request.Client}";
        if (IsWorse(request, old, next) && !IsNewStartPage(request, old, after))
            return RehearsalWorse(url, Describe(old), Describe(next));
        if (Loops(before) || IsDeadEnd(before)
            || (old.Responder, next.Responder) is (Responder.Haproxy, Responder.Server)) return null;
        if (Loops(after))
        {
            return RehearsalRedirectLoop(url, Describe(old),
                string.Join(" and ", after.Select(static seen => seen.Location).Distinct().Take(2)));
        }

        // The target of an unchanged redirect has a request of its own, unless the change removes it.
        return IsDeadEnd(after) && old.Location != next.Location
            ? RehearsalWorse(url, Describe(old), $"{Describe(next)}, and then {Describe(after[^1])}") : null;
    }

    private static bool Loops(IReadOnlyList<UrlObservation> visit) => visit.Count > RedirectTargets.MaxRedirects;

    // A site that demands a client's certificate gives no status.
    private static bool IsDeadEnd(IReadOnlyList<UrlObservation> visit) =>
        visit is [_, .., { Status: not null } last] && OutcomeOf(last) == Outcome.Down;

    private static bool IsNewStartPage(
        RehearsedRequest request, UrlObservation old, IReadOnlyList<UrlObservation> after) =>
        request.Stated.HasFlag(StatedChanges.Servers) && old.Responder == Responder.Server
        && after[0] is { Responder: Responder.Server, Location: not null } next
        && (after.Count > 1 || TargetOf(request, next) == new Uri(request.Url).GetLeftPart(UriPartial.Authority));

    private static Message? FindWorseCertificate(RehearsedRequest request, UrlObservation before, UrlObservation after)
    {
        if (Fits(before.Certificate) && !Fits(after.Certificate))
            return RehearsalWorse(request.Url, "a certificate for that name", Describe(after.Certificate));
        // A service without host names is asked by address, but its clients use a name of the certificate.
        var wasAccepted = Fits(before.Certificate) || new Uri(request.Url).HostNameType != UriHostNameType.Dns;
        return wasAccepted && before.Chain is { Issuers: [.., var root] } && after.Chain is { IsTrusted: false } chain
            && !chain.Issuers.Any(issuer => issuer.Name == root.Name
                && (issuer.KeyId is null || root.KeyId is null || issuer.KeyId == root.KeyId))
            ? RehearsalOtherAuthority(request.Url, root.Name) : null;

        static bool Fits(CertificateValidity? validity) =>
            validity is CertificateValidity.Valid or CertificateValidity.Untrusted;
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
        CertificateValidity.WrongName => "a certificate for other names",
        CertificateValidity.Expired => "a certificate that has expired, or is not valid yet",
        _ => "no TLS handshake",
    };
}
