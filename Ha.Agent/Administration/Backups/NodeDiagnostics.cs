using System.Text.Json.Nodes;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Administration.Backups;

/// <summary>
/// Collects one node's part of a support bundle. The node may be broken, so a source that fails leaves its error in
/// place of its content. Secrets are masked here, before anything leaves the node.
/// </summary>
internal sealed class NodeDiagnostics
{
    private const int LogBytes = 1 << 20;
    private const string LogLines = "--lines=3000";

    private readonly BackupLayout layout;
    private readonly BootstrapReading reading;
    private readonly ConfigurationStart? start;
    private readonly BundleMask mask;

    public NodeDiagnostics(BackupLayout layout, BootstrapReading reading)
    {
        (this.layout, this.reading) = (layout, reading);
        try
        {
            start = reading.Configuration is not { } bootstrap ? null
                : ConfigurationFiles.Read(layout.Paths.StateDirectory, bootstrap, TimeProvider.System);
        }
        catch (StateException)
        {
            // check-config.txt reports it.
        }

        var settings = FileCollector.Settings(layout).Where(static setting => SecretParameters.IsSecret(setting.Name))
            .Select(static setting => setting.Value.StartsWith('/') ? Tail(setting.Value).Trim() : setting.Value);
        mask = new BundleMask(
            [.. start?.History.Records.Select(static record => JsonNode.Parse(ConfigurationText.Write(record.Document)))
                ?? []],
            [.. BundleMask.KeysIn(Config("authkeys")), .. BundleMask.ArgumentsIn(Config("ha.cf")), .. settings],
            reading.Configuration?.HaCf.Nodes ?? [reading.LocalNode]);
    }

    public void AddTo(Staging staging, string prefix)
    {
        foreach (var (name, read) in Sources())
        {
            try
            {
                staging.AddText(prefix + name, read());
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException
                or SetupException or NotRunningException or RequestFailedException)
            {
                staging.AddText($"{prefix}{name}.error", mask.Text(e.Message) + "\n");
            }
        }
    }

    private IEnumerable<(string Name, Func<string> Read)> Sources()
    {
        foreach (var command in (string[][])[["version"], ["status", "--verbose"], ["check-config"], ["jitter"]])
        {
            yield return ($"{command[0]}.txt",
                () => Output(Environment.ProcessPath!, [.. command, .. ArchiveProcess.Options(layout.Paths)]));
        }

        yield return ("snapshot.json", () => Query(ControlMethod.Snapshot));
        yield return ("results.json", () => Query(ControlMethod.Results));
        yield return ("incidents.json", () => Query(ControlMethod.Incidents));
        yield return ("files.json", () => Query(ControlMethod.Files));
        yield return ("certificates.json", () => Query(ControlMethod.Certificates));
        yield return ("events.jsonl", Events);
        yield return ("config/ha.cf", () => BundleMask.HaCf(Config("ha.cf")));
        yield return ("config/haresources", () => BundleMask.HaResources(Config("haresources")));
        // No mask would find the secrets in the unused versions.
        if (start?.History.Current?.Document is { } current)
            yield return ("config/cluster.json", () => Json(ConfigurationText.Write(current with { Conflicts = [] })));
        foreach (var file in start?.Active is { } active ? ServiceFiles.HaproxyConfigurations(active) : [])
            yield return ("config/haproxy" + Path.GetFullPath(file), () => BundleMask.Haproxy(File.ReadAllText(file)));

        var log = reading.Configuration?.HaCf.Log;
        if (log?.File is { } logFile) yield return ("logs/ha-log", () => mask.Text(Tail(logFile)));
        if (log?.DebugFile is { } debugFile) yield return ("logs/ha-debug", () => mask.Text(Tail(debugFile)));
        foreach (var unit in HostServices.HasSystemd ? HostServices.Own : [])
        {
            yield return ($"logs/{unit}.log", () => Output("journalctl",
                ["--no-pager", "--utc", "--output=short-iso-precise", LogLines, $"--unit={unit}"]));
        }

        if (HostServices.HasSystemd)
        {
            yield return ("host/units.txt", () => Output("systemctl", ["--no-pager", "show",
                "--property=Id,LoadState,UnitFileState,ActiveState,SubState,Result,NRestarts,ActiveEnterTimestamp",
                .. HostServices.Own, HaproxyParameters.DistributionUnit]));
        }

        yield return ("host/system.txt", static () => string.Concat(
            ((string[])["/etc/os-release", "/proc/version", "/proc/uptime", "/proc/loadavg", "/proc/meminfo"])
            .Where(File.Exists).Select(static path => $"# {path}\n{File.ReadAllText(path)}\n")));
        yield return ("host/addresses.txt", static () => HostServices.Run("ip", ["-s", "address"]).Output);
        yield return ("host/routes.txt", static () => HostServices.Run("ip", ["route", "show", "table", "all"]).Output);
    }

    private string Output(string program, string[] arguments) => mask.Text(HostServices.Run(program, arguments).Output);

    private string Json(byte[] json) => mask.Json(JsonNode.Parse(json));

    private string Query(ControlMethod method)
    {
        var reply = ControlClient.Request(layout.Paths, new(method)
        {
            Files = method == ControlMethod.Files ? new() { Action = FileAction.List } : null,
            Certificates = method == ControlMethod.Certificates ? new() { Action = CertificateAction.List } : null,
        });
        var tree = JsonNode.Parse(JsonSerializer.SerializeToUtf8Bytes(reply, HaJson.Default.ControlReply));
        return method is ControlMethod.Files or ControlMethod.Certificates ? mask.Managed(tree) : mask.Json(tree);
    }

    // From the files, because the agent may be down. The last two, because the newest may have just begun.
    private string Events()
    {
        var text = new StringBuilder();
        var files = Directory.GetFiles(Path.Combine(layout.Paths.StateDirectory, "journal"), "events-*.jsonl");
        foreach (var line in files.Order(StringComparer.Ordinal).TakeLast(2)
            .SelectMany(static file => Tail(file).Split('\n', StringSplitOptions.RemoveEmptyEntries)))
        {
            try
            {
                text.Append(mask.Json(JsonNode.Parse(line), indented: false));
            }
            catch (JsonException)
            {
                // The line is being written, or was torn by a crash.
            }
        }

        return text.ToString();
    }

    private string Config(string name) => Tail(Path.Combine(layout.Paths.ConfigDirectory, name));

    // Whole lines only: a secret that is cut in half would not be recognized.
    private static string Tail(string path)
    {
        using var file = FileStatus.Of(path) is { IsFile: true } ? FileCollector.TryOpen(path) : null;
        if (file is null) return "";
        var isCut = file.Length > LogBytes;
        if (isCut) file.Seek(-LogBytes, SeekOrigin.End);
        using var reader = new StreamReader(file);
        if (isCut) _ = reader.ReadLine();
        return reader.ReadToEnd();
    }
}
