namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The clients that a zone admits, as sets. It models what <see cref="AccessLines"/> writes.</summary>
internal sealed class Admission
{
    private static readonly string[] RejectingWords = ["deny", "reject", "auth", "tarpit", "silent-drop"];

    private readonly ServiceDefinition service;
    private readonly ServiceZone zone;

    // The addresses that are admitted without credentials, and those that are admitted at all.
    private readonly AddressSet anonymous, admitted;

    public Admission(ServiceDefinition service, ServiceZone zone)
    {
        (this.service, this.zone) = (service, zone);
        var (allowed, denied) = (AddressSet.Of(Access.Allow), AddressSet.Of(Access.Deny));
        admitted = (allowed.IsEmpty || zone.AddressSuffices ? AddressSet.All : allowed).Except(denied);
        anonymous = !Access.HasCredentials() ? admitted
            : zone.AddressSuffices ? allowed.Except(denied) : AddressSet.None;
    }

    private AccessRule Access => zone.Access;

    private ImmutableArray<ServiceUser> Users => Access.BasicAuth?.Users ?? [];

    private bool JudgesAddresses => Access is not { Allow.IsEmpty: true, Deny.IsEmpty: true };

    private AddressSet Proxies => AddressSet.Of(
        ProxySenders.AreUnnamed(service) ? ProxySenders.PrivateNetworks : service.TrustedProxies?.Networks ?? []);

    private AddressSet Senders =>
        service is { AcceptProxy: true, TrustedProxies: not null } ? Proxies : AddressSet.All;

    private string ProxyHeader => ClientHeaders.PatternOf(service.TrustedProxies?.Header ?? "X-Forwarded-For");

    private IEnumerable<string> RawLines =>
        service.FrontendLines.Concat(service.BackendLines).Select(static line => line.Trim());

    /// <summary>Those who are admitted here, and were not admitted before.</summary>
    /// <param name="knownHashes">The password hashes that the present or an earlier configuration has.</param>
    public IEnumerable<Gain> GainsOver(Admission old, IReadOnlySet<string> knownHashes) => admitted.IsEmpty ? []
        : old.zone.IsProtected && !zone.IsProtected && !IsWithin(old) ? [new(RiskKind.Public, "anyone")]
        : OfAddresses(old).Concat(OfCredentials(old, knownHashes)).Concat(OfCertificates(old))
            .Concat(OfProxies(old)).Concat(OfRawLines(old));

    private static string Named(string one, List<string> names) =>
        $"{one}{(names.Count == 1 ? "" : "s")} {NameList.Of(names).Text}";

    private static bool Rejects(string line) => line.Split(' ', '\t').Intersect(RejectingWords).Any();

    private bool IsWithin(Admission old) =>
        old.zone.ClientAuthorities is null && anonymous.Except(old.anonymous).IsEmpty;

    private IEnumerable<Gain> OfAddresses(Admission old)
    {
        if (anonymous.Except(old.anonymous) is { IsEmpty: false } free)
        {
            yield return new(RiskKind.Addresses, $"clients at {free}",
                old.Access.HasCredentials() ? " without credentials" : "");
        }

        if (old.Access.HasCredentials() && admitted.Except(old.admitted).Except(anonymous) is { IsEmpty: false } more)
            yield return new(RiskKind.Addresses, $"clients at {more}", " with credentials");
    }

    private IEnumerable<Gain> OfCredentials(Admission old, IReadOnlySet<string> knownHashes)
    {
        // Credentials give nothing to a client whose address suffices, or has sufficed.
        var places = admitted.Except(anonymous).Except(old.anonymous);
        if (places.IsEmpty) yield break;

        var from = old.Access.HasCredentials() ? "" : $" from {places}";
        var earlier = old.Users.ToLookup(static user => user.Name, static user => user.PasswordHash);
        foreach (var users in Users.Where(user => !earlier[user.Name].Contains(user.PasswordHash)).GroupBy(
            user => !earlier.Contains(user.Name) ? RiskKind.Users
                : knownHashes.Contains(user.PasswordHash!) ? RiskKind.EarlierPassword : RiskKind.NewPassword,
            static user => user.Name))
        {
            yield return new(users.Key, Named("the user", [.. users]), users.Key switch
            {
                RiskKind.EarlierPassword => " with a password that was replaced, or that is in use elsewhere",
                RiskKind.NewPassword => " with a new password",
                _ => from,
            }) { NeedsConfirmation = users.Key != RiskKind.NewPassword };
        }

        // The rest of the URL can hold a secret.
        if (Access.ForwardAuth is { } auth
            && !(old.Access.ForwardAuth is { } asked && AuthEndpoint.Of(auth)!.IsWithin(AuthEndpoint.Of(asked)!)))
            yield return new(RiskKind.ForwardAuth, $"everyone whom {HttpUrl.TryParse(auth.Url)!.Address} admits", from);
        if (Access.AllowPreflight == true && !(old.Access.AllowPreflight == true && old.Access.HasCredentials()))
            yield return new(RiskKind.Preflight, "anyone", " for CORS preflights");
    }

    private IEnumerable<Gain> OfCertificates(Admission old) =>
        old.zone.ClientAuthorities is not { } before || before == zone.ClientAuthorities ? []
        : (zone.ClientAuthorities is { } after
            ? AuthorityGains.Between(before, after) : ["clients without a certificate"])
        .Select(static who => new Gain(RiskKind.ClientCertificates, who));

    private IEnumerable<Gain> OfProxies(Admission old)
    {
        var (now, before) = (Proxies, old.Proxies);
        // A proxy passes on what its clients have written into a header that it does not set.
        var added = ProxyHeader == old.ProxyHeader && service.AcceptProxy == old.service.AcceptProxy
            ? now.Except(before) : now;
        var judgesSenders = old.JudgesAddresses || !added.Except(old.Senders).IsEmpty;
        if (!added.IsEmpty)
        {
            yield return new(RiskKind.Proxies, $"the hosts at {added}", " under any client address that they state")
            {
                NeedsConfirmation = judgesSenders,
            };
        }

        var direct = Senders.Except(now).Intersect(admitted);
        if (direct.Except(old.Senders) is { IsEmpty: false })
            yield return new(RiskKind.Proxies, "clients that bypass the proxies");
        if (old.JudgesAddresses && direct.Intersect(before) is { IsEmpty: false } lending)
            yield return new(RiskKind.Proxies, $"all clients of the proxies at {lending}", " under their address");
    }

    // What such a line matches is unknown, and its text can hold a secret.
    private IEnumerable<Gain> OfRawLines(Admission old) => old.RawLines.Any(Rejects)
        && old.RawLines.Except(RawLines).Any(static line => Rejects(line) || line.Split(' ', '\t')[0] == "acl")
            ? [new(RiskKind.RawLines, "clients that a changed or removed raw line has rejected")] : [];

    /// <param name="How">Ends the sentence "WHO can use WHAT".</param>
    internal sealed record Gain(RiskKind Kind, string Who, string How = "")
    {
        public bool NeedsConfirmation { get; init; } = true;
    }
}
