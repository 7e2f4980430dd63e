using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Control;
using Ha.Core.Appliance;
using Ha.Core.Compatibility.ProxyManager;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent import --npm DIR</c>. With <c>--address</c>, it needs no agent.</summary>
internal sealed class ImportNpm
{
    public Option<string?> Folder { get; } =
        Valued("--npm", "DIR", "Read this copy of Nginx Proxy Manager's folders data and letsencrypt");

    public Option<string[]> Addresses { get; } =
        Many("--address", "IP", "With --npm: listen on this virtual IP; repeatable. Default: the cluster's only one");

    public Option<string[]> Servers { get; } = Many("--server", "OLD=NEW",
        "With --npm: replace a server, such as a container's name, by an address; each may have a port; repeatable");

    /// <summary>For the running agent: reads an archive in Base64 from standard input, and writes the report too.
    /// </summary>
    public Option<bool> Upload { get; } = new("--upload") { Hidden = true };

    public static NpmImport Convert(NpmData data, IEnumerable<string> addresses, params IEnumerable<string> servers) =>
        new(data, new([.. addresses.Select(AddressOf).Distinct()], ServicePasswords.Hash, NamesOf)
        {
            Servers = ImmutableDictionary<string, string>.Empty.SetItems(servers.Select(ReplacementOf)),
        });

    public int Run(AgentPaths paths, ParseResult line, string target, TextWriter output, TextWriter errors)
    {
        var isUpload = line.GetValue(Upload);
        var import = Convert(
            isUpload ? NpmArchive.Read(System.Convert.FromBase64String(Console.In.ReadToEnd()))
                : NpmFolder.Read(line.GetValue(Folder)!),
            line.GetValue(Addresses) is [_, ..] given ? given : [OnlyVirtualIp(paths)], line.GetValue(Servers)!);
        foreach (var (subject, outcome, message) in import.Lines.Where(_ => !isUpload))
            output.WriteLine($"{ValueText.Of(outcome),-10}  {subject}: {message}");
        if (import.Document.Services is [])
        {
            throw new CommandException("the database has no host or stream; if Nginx Proxy Manager uses MySQL, MariaDB "
                + "or PostgreSQL, convert that database to SQLite", ExitCode.Configuration);
        }

        var text = Encoding.UTF8.GetBytes(ApplianceText.Write(ApplianceText.ToTree(import.Document)));
        if (!ImportCib.WriteFile(target, !isUpload ? text : JsonSerializer.SerializeToUtf8Bytes(
            new NpmConversion(Encoding.UTF8.GetString(text), [.. import.Lines]), HaJson.Default.NpmConversion), errors))
            return ExitCode.Failed;
        if (isUpload) return ExitCode.Done;
        output.WriteLine(Summary(import, target));
        var file = new ApplianceFile(text);
        if (file.Validate() is not null) return ExitCode.Done;
        foreach (var error in file.Errors) errors.WriteLine($"{target}:{error.Line}: error: {error.Detail}");
        return ExitCode.Configuration;
    }

    private static string Summary(NpmImport import, string target)
    {
        int Count(NpmOutcome outcome) =>
            import.Lines.Where(line => line.Outcome == outcome).DistinctBy(static line => line.Subject).Count();
        var (document, closed, paused) = (import.Document, Count(NpmOutcome.Closed), Count(NpmOutcome.Paused));
        return $"\n{target}: services: {document.Services!.Value.Length} (paused: {paused}, closed: {closed}), access "
            + $"lists: {document.AccessLists!.Value.Length}, certificates: {document.Certificates!.Value.Length}. "
            + "It contains private keys.\n"
            + (paused == 0 ? "" : "A paused service is in maintenance.\n")
            + (closed == 0 ? ""
                : "A closed service denies everyone. Protect it, then remove 0.0.0.0/0 and ::/0 from its deny list.\n")
            + $"Next: ha-agent apply --dry-run {target}";
    }

    private static string OnlyVirtualIp(AgentPaths paths) => ControlClient.TryReadSnapshot(paths)?.Groups
        .SelectMany(static group => group.Resources).Select(static resource => resource.Vip?.Address).OfType<string>()
        .Distinct().ToList() is [var only] ? only
        : throw UsageError("pass --address IP; it is optional only on a running node of a cluster with one virtual IP");

    private static string AddressOf(string text) => HostPort.OfAddress(text, 1)?.Host
        ?? throw UsageError($"'{text}' is not an IP address; omit any prefix length or port");

    private static KeyValuePair<string, string> ReplacementOf(string text) =>
        text.ToLowerInvariant().Split('=', StringSplitOptions.TrimEntries) is [[_, ..] old, var next]
        && (HostPort.TryParse(next) ?? HostPort.TryParse($"{new HostPort(next, 1)}")) is not null ? new(old, next)
        : throw UsageError($"'{text}' is not a replacement; use grafana=192.168.1.11, or grafana:3000=192.168.1.11:81");

    private static ImmutableArray<string>? NamesOf(string pem)
    {
        try
        {
            var bundle = CertificateBundle.FromPem(pem, password: null, DateTimeOffset.UtcNow);
            return CertificateFacts.Parse(Encoding.ASCII.GetBytes(bundle)).Names;
        }
        catch (CertificateException)
        {
            return null;
        }
    }
}
