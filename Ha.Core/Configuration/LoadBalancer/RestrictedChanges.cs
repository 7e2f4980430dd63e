namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// Finds the parts of a change that need the permission <c>configure</c>. No result depends on the content of a masked
/// value, so a user cannot test guesses.
/// </summary>
public static class RestrictedChanges
{
    /// <summary>Whether removing a service would remove raw lines.</summary>
    public static bool HasRawLines(ServiceDefinition service) =>
        !service.FrontendLines.IsEmpty || !service.BackendLines.IsEmpty;

    /// <summary>The fields that a restricted user may not set.</summary>
    /// <param name="submitted">The valid service, still with its masks.</param>
    /// <param name="all">The current services.</param>
    public static IEnumerable<ProblemError> Find(ServiceDefinition submitted, ImmutableArray<ServiceDefinition> all)
    {
        var current = ServiceMasks.Hide(
            all.FirstOrDefault(service => service.Id == submitted.Id) ?? new() { Id = submitted.Id });
        if (!submitted.FrontendLines.SequenceEqual(current.FrontendLines))
            yield return Denied("/frontendLines", "changing raw lines");
        if (!submitted.BackendLines.SequenceEqual(current.BackendLines))
            yield return Denied("/backendLines", "changing raw lines");

        // Raw frontend lines apply to all services on their port.
        var rawPorts = all.Where(static service => !service.FrontendLines.IsEmpty).SelectMany(Ports).ToHashSet();
        var hasRawLines = HasRawLines(current) || rawPorts.Overlaps(Ports(submitted));
        if (hasRawLines && !Ports(submitted).SetEquals(Ports(current)))
            yield return Denied("/listen", "changing the ports of a service that raw lines apply to");

        var sendsSecrets = hasRawLines
            || submitted.RequestHeaders.Any(static header => header.Value == SecretParameters.Hidden);
        var movesCheck = submitted.Check?.Port is { } port && port != current.Check?.Port;
        foreach (var (index, server) in submitted.Servers.Index())
        {
            var (at, address) = ($"/servers/{index}/address", HostPort.Parse(server.Address));
            var isKnown = current.Servers.Any(known => HostPort.Parse(known.Address) == address
                && (known.Tls ?? ServerTls.Off) == (server.Tls ?? ServerTls.Off) && known.TlsName == server.TlsName);
            if (isKnown && !movesCheck) continue;
            if (address.IsHostLocal)
                yield return Denied(at, "connecting to a loopback or link-local address");
            else if (address.IsName)
                yield return Denied(at, "a new DNS name, which could resolve to a loopback address,");
            else if (isKnown ? hasRawLines : sendsSecrets)
                yield return Denied(at, "sending masked headers or the output of raw lines to a new destination");
        }
    }

    public static ProblemError Denied(string field, string action) =>
        new(field, $"{action} needs the permission configure");

    private static HashSet<HostPort> Ports(ServiceDefinition service) => [.. service.Listen.Select(HostPort.Parse)];
}
