using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ha.Lab.Hosts;

namespace Ha.Lab.LoadBalancing;

/// <summary>What the lab's client gets for one request on a new connection.</summary>
/// <param name="Status">The HTTP status; 0 without a response.</param>
/// <param name="Body">The body, which for <see cref="WebServers"/> is the server's name; or curl's error.</param>
/// <param name="Node">The node that connected to one of the <see cref="WebServers"/>.</param>
/// <param name="Release">The header <see cref="ReleaseHeader"/>.</param>
/// <param name="Fingerprint">SHA-256 of the served certificate.</param>
internal sealed record SiteResponse(int Status, string Body, string? Node, string Release, string? Fingerprint)
{
    /// <summary>The response header by which tests identify the configuration that is served.</summary>
    internal const string ReleaseHeader = "X-Release";

    /// <summary>Sends the request with curl and further options. Every host name leads to the virtual IP.</summary>
    internal static SiteResponse Get(Laboratory lab, string url, params string[] options)
    {
        var result = lab.Client.Try(["curl", "--silent", "--max-time", "10",
            .. new Uri(url).HostNameType == UriHostNameType.Dns
                ? (string[])["--connect-to", $"::{Laboratory.VirtualAddress}:"] : [],
            "--write-out",
            "%{stderr}%{http_code}|%{errormsg}|%header{x-peer}|%header{" + ReleaseHeader + "}|%{certs}",
            .. options, url]);
        if (result.Error.Split('|', 5) is not [var status, var error, var peer, var release, var chain])
            throw new InvalidOperationException($"curl failed: {result}");
        using var certificate = PemEncoding.TryFind(chain, out _) ? X509Certificate2.CreateFromPem(chain) : null;
        return new SiteResponse(int.Parse(status), result.Output.Trim() + error,
            lab.Nodes.FirstOrDefault(node => node.Address == peer)?.Name, release,
            certificate?.GetCertHashString(HashAlgorithmName.SHA256));
    }

    /// <summary>Repeats the request until a response has the status 200 and meets the condition.</summary>
    internal static SiteResponse WaitFor(
        Laboratory lab, string url, Func<SiteResponse, bool> condition, params string[] options)
    {
        SiteResponse? last = null;
        return LabClock.Holds(() => (last = Get(lab, url, options)).Status == 200 && condition(last),
            LoadBalancerClient.Timeout, TimeSpan.FromMilliseconds(100))
            ? last! : throw new TimeoutException($"{url} did not respond as expected; the last response was {last}");
    }
}
