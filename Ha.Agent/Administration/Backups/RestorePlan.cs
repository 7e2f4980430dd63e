using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;

namespace Ha.Agent.Administration.Backups;

/// <summary>Turns the files of the node that wrote a backup into the files of the node that is restored.</summary>
/// <param name="staging">The unpacked backup. Its directory <c>files</c> is changed in place.</param>
/// <param name="isOwn">Whether an address or name is this host's.</param>
/// <param name="interfaceTo">The interface by which this host reaches an address or name.</param>
internal sealed class RestorePlan(
    Staging staging, Manifest manifest, Func<string, bool> isOwn, Func<string, string> interfaceTo)
{
    /// <summary>A node's identity and replay protection. Two nodes must never share them.</summary>
    public static readonly string[] Identity =
    [
        .. new[] { UuidFile.Name, GenerationFile.Name, GenerationFile.CopyName }
            .Select(static name => $"{BackupLayout.State}/{name}"),
    ];

    /// <summary>The file that names a node whose host has another name.</summary>
    public const string NodeInfo = BackupLayout.Config + "/nodeinfo";

    private const string ApiSetting = "HA_WEB_API=";

    // ha-api creates this certificate for the names of its own host, unless the nodes share one.
    private static readonly string[] OwnCertificates =
        [BackupLayout.Api + "/api/tls.pfx", BackupLayout.State + "/api/tls.pfx"];

    private IReadOnlyDictionary<string, string> sources = manifest.SourceAddresses;

    /// <summary>The heartbeat addresses of all nodes; empty if they use no unicast.</summary>
    public List<string> Addresses => [.. sources.Values.Union(sources.Keys)];

    /// <summary>Rejects an archive that is not a complete backup.</summary>
    public static void Check(Staging staging, Manifest manifest)
    {
        if (manifest.Kind != Manifest.Backup)
            throw new BackupException("the archive is not a backup; use a file that 'ha-agent backup' wrote");
        if (staging.Entries.Keys.FirstOrDefault(static name => name.Split('/')
            is not ([BackupLayout.Files, _, ..] or [BackupLayout.Nodes, _, BackupLayout.Files, _, ..])) is { } stray)
            throw new BackupException($"the archive contains {stray}, which is not part of a backup");
        if (staging.Entries.GetValueOrDefault(BackupLayout.HaCf) is not { IsDirectory: false })
            throw new BackupException("the archive contains no ha.cf; use another backup");
    }

    /// <summary>Whether the backup has the files that only this node had.</summary>
    public bool HasFilesOf(string node) =>
        node == manifest.Node || staging.Entries.ContainsKey($"{BackupLayout.Nodes}/{node}/{BackupLayout.HaCf}");

    /// <summary>Gives nodes other addresses. Call it before <see cref="Adapt"/>.</summary>
    public void Readdress(IReadOnlyDictionary<string, string> changes)
    {
        if (changes.Keys.Except(Addresses).FirstOrDefault() is { } unknown)
        {
            throw new BackupException($"nothing was changed: no node in the backup has the address {unknown}; they "
                + $"have {string.Join(", ", Addresses)}");
        }

        if (changes.Count == 0) return;
        sources = sources.ToDictionary(entry => Changed(entry.Key), entry => Changed(entry.Value));
        foreach (var name in staging.Entries.Keys.ToList())
        {
            if (name.EndsWith(BackupLayout.HaCf, StringComparison.Ordinal))
                Edit(name, text => HaCfText.Readdress(text, changes));
        }

        Edit(BackupLayout.WebSettings, text => string.Join('\n', text.Split('\n').Select(line =>
            !line.StartsWith(ApiSetting, StringComparison.Ordinal) ? line
                : ApiSetting + string.Join(',', line[ApiSetting.Length..].Split(',').Select(ChangedApi)))));

        string Changed(string address) => changes.GetValueOrDefault(address, address);

        string ChangedApi(string api) => Uri.TryCreate(api, UriKind.Absolute, out var url)
            ? $"{url.Scheme}://{HostNetwork.InUrl(Changed(url.DnsSafeHost))}:{url.Port}" : api;
    }

    public void Adapt(string node, string hostName)
    {
        var hadName = staging.Entries.ContainsKey(NodeInfo);
        staging.Remove(NodeInfo);
        if (hadName || node != hostName)
        {
            var mode = Staging.OwnerOnly | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
            staging.Add(NodeInfo, StagedEntry.Private with { Mode = mode },
                new MemoryStream(Encoding.UTF8.GetBytes(node + "\n")));
        }

        if (node == manifest.Node) return;
        string[] logs = [.. BackupLayout.AuditLogs.Select(static name => name + DatabaseCopy.LogSuffix)];
        foreach (var name in Identity.Concat(OwnCertificates).Concat(BackupLayout.AuditLogs).Concat(logs))
            staging.Remove(name);
        foreach (var name in BackupLayout.NodeFiles.Concat(logs))
        {
            var own = $"{BackupLayout.Nodes}/{node}/{name}";
            if (staging.Entries.ContainsKey(own)) staging.Copy(staging, own, name);
        }

        if (!HasFilesOf(node))
        {
            Edit(BackupLayout.HaCf,
                text => ClusterTexts.ForThisNode(text, sources, isOwn, interfaceTo));
        }

        Edit(BackupLayout.WebSettings, text => string.Join('\n', text.Split('\n').Select(OwnApiFirst)));
    }

    /// <summary>The address for an address or host name in ha.cf; null if the name does not resolve.</summary>
    public static IPAddress? Resolve(string host) =>
        IPAddress.TryParse(host, out var address) ? address : HostNetwork.Resolve(host);

    private string OwnApiFirst(string line) => !line.StartsWith(ApiSetting, StringComparison.Ordinal) ? line
        : ApiSetting + string.Join(',', line[ApiSetting.Length..].Split(',').OrderByDescending(
            api => Uri.TryCreate(api, UriKind.Absolute, out var url) && isOwn(url.DnsSafeHost)));

    private void Edit(string name, Func<string, string> change)
    {
        if (staging.Entries.GetValueOrDefault(name) is not { IsDirectory: false } entry) return;
        var text = change(File.ReadAllText(staging.PathOf(name), Encoding.Latin1));
        staging.Add(name, entry, new MemoryStream(Encoding.Latin1.GetBytes(text)));
    }
}
