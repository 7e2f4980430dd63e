using System.Net.Mail;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// The files that ha-api and ha-web share across nodes, so that a token, an accepted certificate and a session are
/// valid on each. Only root and the two services can read them.
/// </summary>
/// <param name="folder">The directory of the API's files and both services' settings.</param>
/// <param name="webFolder">State directory of ha-web.</param>
internal sealed partial class DashboardFiles(
    string folder = DashboardFiles.DefaultFolder, string webFolder = "/var/lib/ha-web")
{
    private const string DefaultFolder = "/etc/ha-appliance";
    private const string ApiSetting = "HA_WEB_API=";
    private const string ApiUrls = "ASPNETCORE_URLS=https://*:", WebUrls = "HA_WEB_URLS=https://*:";
    private const int MaxApis = 16; // ha-web rejects a longer list
    private const int SecretBytes = 32;
    private const int SessionKeyBytes = 64;
    private const int Years = 50;

    public string TokenFile => Path.Combine(folder, "api-token");

    private string CertificateFile => Path.Combine(folder, "tls.pfx");

    private string ApiSettings => Path.Combine(folder, "ha-api.env");

    private string WebSettings => Path.Combine(folder, "ha-web.env");

    /// <param name="names">Names and addresses of its nodes and services, for the certificate.</param>
    /// <param name="nodes">An address of each node.</param>
    public static DashboardKeys New(IEnumerable<string> names, IEnumerable<string> nodes, DashboardPorts ports) => new(
        "ha_" + Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(SecretBytes)),
        SetupCertificates.OfCluster("ha-cluster", ["localhost", "127.0.0.1", .. names]),
        SessionKey(DateTimeOffset.UtcNow),
        [.. nodes.Select(ports.ApiOf)], ports);

    /// <summary>The ports in this node's settings.</summary>
    public DashboardPorts ReadPorts()
    {
        var usual = new DashboardPorts();
        return new(PortIn(ApiSettings, ApiUrls) ?? usual.Api, PortIn(WebSettings, WebUrls) ?? usual.Web);

        static int? PortIn(string file, string prefix) => !File.Exists(file) ? null : File.ReadLines(file)
            .Where(line => line.StartsWith(prefix, StringComparison.Ordinal))
            .Select(line => Unsigned.Parse<int>(line.AsSpan(prefix.Length))).FirstOrDefault();
    }

    /// <summary>A list of APIs after a node has left, come, or changed its address.</summary>
    /// <param name="removed">Addresses that no longer belong to a node.</param>
    /// <param name="added">An address of the new node; null if there is none.</param>
    public static ImmutableArray<string> Changed(
        IEnumerable<string> apis, IEnumerable<string> removed, string? added, DashboardPorts ports)
    {
        string[] created = added is null ? [] : [ports.ApiOf(added)];
        return [.. apis.Except(removed.Select(ports.ApiOf), StringComparer.Ordinal)
            .Union(created, StringComparer.Ordinal).TakeLast(MaxApis)];
    }

    /// <summary>Applies <see cref="Changed"/> to the settings of this node's dashboard.</summary>
    /// <returns>Whether they have changed; false on a node that <c>setup</c> has not configured.</returns>
    /// <exception cref="StateException">The settings cannot be written.</exception>
    public bool ChangeApis(IEnumerable<string> removed, string? added)
    {
        if (!File.Exists(WebSettings)) return false;
        var lines = File.ReadAllLines(WebSettings);
        var index = Array.FindIndex(lines, static line => line.StartsWith(ApiSetting, StringComparison.Ordinal));
        if (index < 0) return false;
        var apis = lines[index][ApiSetting.Length..].Split(',');
        var setting = ApiSetting + string.Join(',', Changed(apis, removed, added, ReadPorts()));
        if (setting == lines[index]) return false;
        lines[index] = setting;
        // systemd reads the file as root.
        Write(WebSettings, string.Join('\n', lines) + "\n");
        return true;
    }

    /// <summary>The keys that this node has; null when it was not set up with common ones.</summary>
    public DashboardKeys? Read()
    {
        var keys = Path.Combine(webFolder, "keys");
        string[] files = [WebSettings, TokenFile, CertificateFile];
        if (!files.All(File.Exists) || !Directory.Exists(keys)) return null;
        var apis = File.ReadLines(WebSettings)
            .FirstOrDefault(static line => line.StartsWith(ApiSetting, StringComparison.Ordinal));
        var session = Directory.EnumerateFiles(keys, "key-*.xml").Order(StringComparer.Ordinal).FirstOrDefault();
        return session is null || apis is null ? null : new DashboardKeys(File.ReadAllText(TokenFile).Trim(),
            File.ReadAllBytes(CertificateFile), File.ReadAllText(session), [.. apis[ApiSetting.Length..].Split(',')],
            ReadPorts());
    }

    /// <summary>Writes the keys, and the settings by which the services find them.</summary>
    /// <param name="own">An address of this node, whose API is queried first.</param>
    public void Write(DashboardKeys keys, string own)
    {
        using var certificate = X509CertificateLoader.LoadPkcs12(keys.Certificate, password: null);
        var fingerprint = certificate.GetCertHashString(HashAlgorithmName.SHA256);
        ImmutableArray<string> apis =
            [.. keys.Apis.OrderByDescending(api => api == keys.Ports.ApiOf(own))];
        foreach (var one in (string[])[folder, webFolder, Path.Combine(webFolder, "keys")])
            Directory.CreateDirectory(one, PrivateFile.DirectoryMode);
        Write(TokenFile, keys.Token + "\n");
        StateFile.Replace(CertificateFile, keys.Certificate, PrivateFile.Mode);
        // For `curl --cacert`.
        Write(Path.ChangeExtension(CertificateFile, "crt"), certificate.ExportCertificatePem() + "\n");
        Write(ApiSettings, $"""
            {ClusterTexts.Mark}; settings in /etc/default/ha-api take precedence.
            {ApiUrls}{keys.Ports.Api}
            HA_API_TOKEN_FILE={TokenFile}
            Kestrel__Certificates__Default__Path={CertificateFile}

            """);
        var webCertificate = Path.Combine(webFolder, "tls.pfx");
        StateFile.Replace(webCertificate, keys.Certificate, PrivateFile.Mode);
        var id = KeyId().Match(keys.SessionKey).Groups["id"].Value;
        Write(Path.Combine(webFolder, "keys", $"key-{id}.xml"), keys.SessionKey);
        Write(WebSettings, $"""
            {ClusterTexts.Mark}; settings in /etc/default/ha-web take precedence.
            {WebUrls}{keys.Ports.Web}
            {ApiSetting}{string.Join(',', apis)}
            HA_WEB_API_FINGERPRINT={fingerprint}
            Kestrel__Certificates__Default__Path={webCertificate}

            """);
        HostServices.Run("/usr/bin/chown", ["-R", "root:ha", folder]);
        HostServices.Run("/usr/bin/chmod", ["-R", "g=rX", folder]);
        HostServices.Run("/usr/bin/chown", ["-R", "ha-web:ha-web", webFolder]);
    }

    /// <summary>Marks for ha-api a cluster that has never admitted every network, as earlier releases did.</summary>
    public void MarkNewCluster() => File.AppendAllText(ApiSettings, "Api__IsNewCluster=true\n");

    /// <summary>Sets this node's mail server, which unlike the cluster's may be a relay on the node.</summary>
    public void AddMailServer(KeepalivedMail mail)
    {
        if (!File.Exists(ApiSettings)) return;
        // An invalid value would keep ha-api from starting.
        var from = MailAddress.TryCreate(mail.From, out _) && mail.From[0] is not ('"' or '\'') ? mail.From : null;
        File.AppendAllText(ApiSettings, $"Webhooks__MailServer={mail.Server}:{mail.Port}\n"
            + "Webhooks__MailTls=false\n" // keepalived has no TLS, so its server may have none
            + (from is null ? "" : $"Webhooks__MailFrom={from}\n"));
    }

    private static void Write(string path, string text) =>
        StateFile.Replace(path, Encoding.UTF8.GetBytes(text), PrivateFile.Mode);

    // ASP.NET's format (IXmlRepository). It creates its own key only when no valid one is left.
    private static string SessionKey(DateTimeOffset now) => $"""
        <?xml version="1.0" encoding="utf-8"?>
        <key id="{Guid.NewGuid()}" version="1">
          <creationDate>{now:O}</creationDate>
          <activationDate>{now.AddDays(-1):O}</activationDate>
          <expirationDate>{now.AddYears(Years):O}</expirationDate>
          <descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60">
            <descriptor>
              <encryption algorithm="AES_256_CBC" />
              <validation algorithm="HMACSHA256" />
              <masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection">
                <value>{Convert.ToBase64String(RandomNumberGenerator.GetBytes(SessionKeyBytes))}</value>
              </masterKey>
            </descriptor>
          </descriptor>
        </key>
        """;

    [GeneratedRegex("<key id=\"(?<id>[0-9a-f-]{36})\"", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex KeyId();
}

/// <summary>The ports of the API and the dashboard, which are the same on all nodes.</summary>
internal sealed record DashboardPorts(int Api = 8443, int Web = 8080)
{
    public string ApiOf(string address) => $"https://{HostNetwork.InUrl(address)}:{Api}";
}
