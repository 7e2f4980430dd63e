using System.Text.Json.Nodes;
using System.Xml;
using System.Xml.Linq;
using Ha.Core.Model;

namespace Ha.Agent.Addresses.Providers;

/// <summary>EC2's query API, with Signature Version 4 and the configured key or the instance's role.</summary>
internal sealed class Ec2Api(HttpClient http, ImmutableSortedDictionary<string, string> settings)
{
    private const string Algorithm = "AWS4-HMAC-SHA256";

    private readonly string region = settings[CloudParameters.Region];
    private readonly string instance = settings[CloudParameters.Instance];
    private Credentials? credentials;

    public string InterfaceDirectory { get; init; } = "/sys/class/net";

    /// <summary>This node as the target of an address or a route.</summary>
    public (string Name, string Value) Target =>
        (instance.StartsWith("eni-", StringComparison.Ordinal) ? "NetworkInterfaceId" : "InstanceId", instance);

    /// <summary>Each partition of AWS has its own domain.</summary>
    public static string EndpointOf(string region) => $"https://ec2.{region}." + region.Split('-') switch
    {
        ["cn", ..] => "amazonaws.com.cn",
        ["eusc", ..] => "amazonaws.eu",
        ["us", "iso", ..] => "c2s.ic.gov",
        ["us", "isob", ..] => "sc2s.sgov.gov",
        ["eu", "isoe", ..] => "cloud.adc-e.uk",
        ["us", "isof", ..] => "csp.hci.ic.gov",
        _ => "amazonaws.com",
    };

    public static string Text(XElement? parent, string name) => Children(parent, name).FirstOrDefault()?.Value ?? "";

    public static IEnumerable<XElement> Items(XElement? parent, string set) =>
        Children(parent, set).SelectMany(static list => list.Elements());

    /// <summary>The target of an address or a route, as the kind of id that the nodes have if there is one.</summary>
    public string HolderOf(XElement? item) => Target.Name == "InstanceId" && Text(item, "instanceId") is [_, ..] id
        ? id : Text(item, "networkInterfaceId");

    public async Task<XElement> CallAsync(string action, params (string Name, string Value)[] parameters)
    {
        var url = new Uri(settings.GetValueOrDefault(CloudParameters.Endpoint, EndpointOf(region)));
        var body = $"Action={action}&Version=2016-11-15"
            + string.Concat(parameters.Select(static one => $"&{one.Name}={Uri.EscapeDataString(one.Value)}"));
        using var request = new HttpRequestMessage(HttpMethod.Post, url)
        {
            Content = new StringContent(body, null, "application/x-www-form-urlencoded"),
        };
        Sign(request, body, credentials ??= await ReadCredentialsAsync());
        using var response = await http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        if (response.IsSuccessStatusCode) return Parse(text);
        var error = text.Contains("<Code>", StringComparison.Ordinal)
            ? Parse(text).DescendantsAndSelf().FirstOrDefault(static one => one.Name.LocalName == "Error") : null;
        throw new ProviderException($"AWS responded to {action} with status {(int)response.StatusCode}"
            + (error is null ? "" : $": {Text(error, "Code")}: {Text(error, "Message")}"), Text(error, "Code"));
    }

    /// <summary>Tests whether an assignment to <see cref="Target"/> would be accepted, and changes nothing.</summary>
    public async Task DryRunAsync(string action, params (string Name, string Value)[] parameters)
    {
        // AWS's dry run tests only the permission.
        if (Target.Name == "InstanceId" && CountInterfaces() > 1)
        {
            throw new ProviderException($"{instance} has several network interfaces, so AWS would reject its ID; set "
                + "each node's instance to the ID of a network interface (eni-...)");
        }

        try
        {
            await CallAsync(action, [.. parameters, ("DryRun", "true")]);
        }
        catch (ProviderException permitted) when (permitted.Code == "DryRunOperation")
        {
            return;
        }
    }

    // The host knows this without a further IAM permission. Bridges and tunnels have no such driver.
    private int CountInterfaces() => Directory.GetDirectories(InterfaceDirectory).Count(static link =>
        Path.GetFileName(new FileInfo(Path.Join(link, "device/driver")).LinkTarget) is "ena" or "ixgbevf" or "vif");

    private static IEnumerable<XElement> Children(XElement? parent, string name) =>
        (parent?.Elements() ?? []).Where(child => child.Name.LocalName == name);

    private static XElement Parse(string text)
    {
        using var reader = XmlReader.Create(new StringReader(text), new() { DtdProcessing = DtdProcessing.Prohibit });
        return XElement.Load(reader);
    }

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private void Sign(HttpRequestMessage request, string body, Credentials keys)
    {
        var url = request.RequestUri!;
        var time = DateTime.UtcNow.ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture);
        List<(string Name, string Value)> headers = [("host", url.Authority), ("x-amz-date", time)];
        if (keys.Token is { } token) headers.Add(("x-amz-security-token", token));
        foreach (var (name, value) in headers) request.Headers.Add(name, value);

        var names = string.Join(';', headers.Select(static header => header.Name));
        var canonical = $"POST\n{url.AbsolutePath}\n\n"
            + string.Concat(headers.Select(static header => $"{header.Name}:{header.Value}\n"))
            + $"\n{names}\n{Hash(body)}";
        string[] scope = [time[..8], region, "ec2", "aws4_request"];
        var signature = scope.Append($"{Algorithm}\n{time}\n{string.Join('/', scope)}\n{Hash(canonical)}")
            .Aggregate(Encoding.UTF8.GetBytes("AWS4" + keys.Secret),
                static (key, part) => HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(part)));
        request.Headers.TryAddWithoutValidation("Authorization", $"{Algorithm} Credential={keys.Id}/"
            + $"{string.Join('/', scope)}, SignedHeaders={names}, Signature={Convert.ToHexStringLower(signature)}");
    }

    private async Task<Credentials> ReadCredentialsAsync()
    {
        if (settings.TryGetValue(CloudParameters.AccessKeyId, out var id))
            return new(id, settings[CloudParameters.SecretAccessKey], Token: null);
        const string Roles = "meta-data/iam/security-credentials/", Header = "X-aws-ec2-metadata-token";
        var session = await ReadMetadataAsync(HttpMethod.Put, "api/token", $"{Header}-ttl-seconds", "60");
        var role = await ReadMetadataAsync(HttpMethod.Get, Roles, Header, session);
        var keys = JsonNode.Parse(await ReadMetadataAsync(HttpMethod.Get, Roles + role, Header, session));
        return new($"{keys?["AccessKeyId"]}", $"{keys?["SecretAccessKey"]}", $"{keys?["Token"]}");
    }

    private async Task<string> ReadMetadataAsync(HttpMethod method, string path, string header, string value)
    {
        var service = settings.GetValueOrDefault(CloudParameters.MetadataEndpoint, "http://169.254.169.254");
        using var request = new HttpRequestMessage(method, $"{service.TrimEnd('/')}/latest/{path}");
        request.Headers.Add(header, value);
        using var response = await http.SendAsync(request);
        return response.IsSuccessStatusCode ? (await response.Content.ReadAsStringAsync()).Trim()
            : throw new ProviderException($"the metadata service responded with status {(int)response.StatusCode}; "
                + "attach an IAM role to this instance, or set access_key_id and secret_access_key");
    }

    private sealed record Credentials(string Id, string Secret, string? Token);
}
