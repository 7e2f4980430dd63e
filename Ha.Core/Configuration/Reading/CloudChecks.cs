using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Model.CloudParameters;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks the resources of type <c>builtin:cloud-ip</c>.</summary>
internal sealed class CloudChecks(ConfigurationDocument document, DocumentNames names, bool heldBefore)
{
    /// <summary>Each has a thread, and a share of the provider's rate limit.</summary>
    private const int MaxAddresses = 16;

    private static readonly ImmutableArray<string> Aws = [Endpoint, AccessKeyId, SecretAccessKey, MetadataEndpoint];

    private static readonly Dictionary<string, (ImmutableArray<string> Required, ImmutableArray<string> Optional)>
        Drivers = new(StringComparer.Ordinal)
        {
            [Hetzner] = ([Token], [Endpoint]),
            [AwsElasticIp] = ([Region], Aws),
            [AwsRoute] = ([Region, RouteTables], Aws),
            [Script] = ([CloudParameters.Path], [Token, Nat]),
        };

    private readonly DocumentFindings findings = names.Findings;
    private readonly HashSet<string> addresses = new(StringComparer.Ordinal);
    private readonly HashSet<string> elasticIpTargets = new(StringComparer.Ordinal);

    public void Run()
    {
        foreach (var (index, resource) in document.Resources.Index())
        {
            if (resource.Type != CloudParameters.Type) continue;
            var at = Pointer.To("/resources", index);
            if (names.CloneAround(resource.Id) is not null)
                findings.Error(at, "a cloud address can run on only one node", "move it out of the clone");
            Check(at + "/parameters", resource.Parameters);
        }

        if (!findings.HasErrors && addresses.Count > 1) CheckTranslatedPorts();
    }

    private void Check(string at, ImmutableSortedDictionary<string, string> values)
    {
        var driver = values.GetValueOrDefault(CloudParameters.Driver, "");
        if (!Drivers.TryGetValue(driver, out var known))
        {
            findings.Error(at, $"{Quote(driver)} is not a driver", $"use one of {string.Join(", ", Drivers.Keys)}");
            return;
        }

        var instances = values.Keys.Where(static name => name.StartsWith(InstancePrefix, StringComparison.Ordinal));
        new BuiltinParameters($"the driver {driver}",
            [CloudParameters.Driver, Address, Interval.Name, .. known.Required, .. known.Optional], [Interval])
            .Check(findings, at, values.RemoveRange(instances));
        var pair = values.ContainsKey(AccessKeyId) || values.ContainsKey(SecretAccessKey);
        foreach (var name in known.Required.Add(Address).Concat(pair ? [AccessKeyId, SecretAccessKey] : [])
            .Where(name => !values.ContainsKey(name)))
            findings.Missing(at, $"required parameter [{name}] is missing", $"add `\"{name}\"`");
        foreach (var (name, value) in values)
        {
            if (FindAdvice(driver, name, value, values) is { } advice)
                findings.Error(Pointer.To(at, name), $"the value of {Quote(name)} is not valid", advice);
            else if (name == Endpoint && new Uri(value) is { Scheme: "http", IsLoopback: false })
                findings.Warning(Pointer.To(at, name), "the credentials are sent without encryption", "use https");
        }

        CheckInstances(at, values);
        if (driver == AwsElasticIp) CheckDisplacement(at, [.. instances.Select(name => values[name])]);
        if (!values.TryGetValue(Address, out var address)) return;
        if (!addresses.Add(address))
            findings.Error(Pointer.To(at, Address), $"{Quote(address)} is a cloud address already", "remove one");
        else if (addresses.Count > MaxAddresses)
            findings.Error(at, $"the cluster has more than {MaxAddresses} cloud addresses", "remove some");
    }

    // The values become parts of URLs and of the lines that a driver reads.
    private static string? FindAdvice(
        string driver, string name, string value, ImmutableSortedDictionary<string, string> values) => name switch
    {
        _ when value.Length == 0 || value.Any(char.IsControl) => "use one line that is not empty",
        Address when IpText.Canonical(value) != value => "use an IP address in canonical form, without a prefix",
        Address when IpText.IsV6(value) && IsTranslated(values) => "a provider translates only IPv4 addresses",
        Endpoint or MetadataEndpoint when !Uri.TryCreate(value, UriKind.Absolute, out var url)
            || url is not { Scheme: "https" or "http", UserInfo: "", Query: "" } => "use an https or http URL",
        Region when !Texts.IsMadeOf(value, "-") => "use a region such as `eu-central-1`",
        RouteTables when !value.Split(',').All(static id => IsAwsId(id, "rtb-")) =>
            "use IDs such as `rtb-0a1b2c3d`, separated by commas",
        CloudParameters.Path when value[0] != '/' => "use an absolute path",
        Nat when value is not ("true" or "false") => "use `true` or `false`",
        Token or AccessKeyId when driver != Script && !value.All(static c => c is > ' ' and <= '~') =>
            "use the credential as the provider shows it, without spaces",
        _ when name.StartsWith(InstancePrefix, StringComparison.Ordinal) => FindInstanceAdvice(driver, value, values),
        _ => null,
    };

    private static string? FindInstanceAdvice(
        string driver, string id, ImmutableSortedDictionary<string, string> values)
    {
        var all = values.Where(static pair => pair.Key.StartsWith(InstancePrefix, StringComparison.Ordinal))
            .Select(static pair => pair.Value).ToList();
        return driver switch
        {
            _ when all.Count(other => other == id) > 1 => "give each node its own ID",
            Hetzner when Unsigned.Parse<long>(id) is not > 0 || id[0] == '0' => "use the server's numeric ID",
            AwsElasticIp or AwsRoute when !all.TrueForAll(static one => IsAwsId(one, "i-"))
                && !all.TrueForAll(static one => IsAwsId(one, "eni-")) =>
                "use instance IDs (`i-…`) for all nodes, or network interface IDs (`eni-…`) for all",
            Script when id.Any(char.IsWhiteSpace) => "use one word",
            _ => null,
        };
    }

    private static bool IsAwsId(string text, string prefix) =>
        text.StartsWith(prefix, StringComparison.Ordinal) && Texts.IsMadeOf(text[prefix.Length..], "");

    // Only warnings, so that nodes can be added and removed.
    private void CheckInstances(string at, ImmutableSortedDictionary<string, string> values)
    {
        foreach (var node in names.Nodes.Where(node => InstanceOf(values, node) is null))
        {
            findings.Warning(at, $"node {node} has no ID at the provider, so it cannot take the address",
                $"add `\"{InstancePrefix}{node}\"`");
        }
    }

    // A stored configuration must still open.
    private void CheckDisplacement(string at, List<string> targets)
    {
        const string Advice = "give each Elastic IP its own network interface (`eni-…`) on every node, or use only one";
        var shared = targets.Find(elasticIpTargets.Contains);
        elasticIpTargets.AddRange(targets);
        if (shared is null) return;
        var problem = $"two Elastic IPs would displace each other on {Quote(shared)}";
        if (heldBefore) findings.Warning(at, problem, Advice);
        else findings.Error(at, problem, Advice);
    }

    // The services of a translated address listen on all addresses of the node.
    private void CheckTranslatedPorts()
    {
        var translated = new ServiceTopology(document).TranslatedAddresses;
        var shared = document.Services.SelectMany(ServiceListener.Of).SelectMany(static listener => listener.Addresses)
            .Where(address => translated.Contains(address.Host)).Distinct().GroupBy(static address => address.Port)
            .FirstOrDefault(static port => port.Count() > 1);
        if (shared is null) return;
        findings.Error("/services", $"{string.Join(" and ", shared)} arrive at the same port of a node",
            "use one translated cloud address for each port, and route by host name");
    }
}
