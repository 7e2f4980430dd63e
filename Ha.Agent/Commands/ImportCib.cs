using Ha.Agent.Linux.Hosting;
using Ha.Agent.Safety.Fencing;
using Ha.Core.Compatibility.Pacemaker;
using Ha.Core.Compatibility.Pacemaker.Import;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary>
/// <c>ha-agent import --cib FILE</c>: a Pacemaker CIB as a cluster configuration, with a report of what became of each
/// of its lines (docs/reference/cluster-configuration.md).
/// </summary>
internal static class ImportCib
{
    // Without a ha.cf, timings are validated against Heartbeat's defaults.
    private static readonly TimeSpan Deadtime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Keepalive = TimeSpan.FromSeconds(1);

    /// <param name="target">The file to write; null: the document is printed.</param>
    /// <param name="force">Accepts a configuration that protects data less than the CIB does.</param>
    /// <param name="output">Receives the document, or with a target the report.</param>
    /// <param name="errors">Receives the report, or with a target what went wrong.</param>
    public static int Run(
        AgentPaths paths, string file, string? target, bool force, TextWriter output, TextWriter errors)
    {
        if (ReadFile(file, errors) is not { } text) return ExitCode.Failed;
        var agents = FenceAgents.Of(paths.ConfigDirectory, new DeviceProcess(groups: null));
        var importing = CibImport.Import(text, agent => agents.Read(agent).MetaData);
        // The document alone on stdout can be piped on.
        var report = target is null ? errors : output;
        var severity = force ? "warning" : "error";
        foreach (var message in importing.LostProtection) errors.WriteLine($"{severity}: {file}: {message}");
        foreach (var line in importing.Lines) report.WriteLine(Describe(file, line));
        if (importing.Document is null) return ExitCode.Failed;

        var written = ConfigurationText.Write(importing.Document);
        var reading = ConfigurationReader.Read(written, new ClusterFacts(importing.Nodes, Deadtime, Keepalive));
        if (target is null) output.WriteLine(System.Text.Encoding.UTF8.GetString(written));
        else if (!WriteFile(target, [.. written, (byte)'\n'], errors)) return ExitCode.Failed;
        report.WriteLine(Summary(importing, target ?? "the configuration"));
        foreach (var finding in reading.Findings)
        {
            var word = finding.Severity == FindingSeverity.Error ? "error" : "warning";
            errors.WriteLine($"{word}: {target ?? "configuration"}: {finding}");
        }

        if (reading.Document is not null && !importing.LostProtection.IsEmpty && !force)
        {
            errors.WriteLine("ha-agent: the imported configuration lacks safeguards for the services' data "
                + "(listed first). Add them, or import with --force if they are not needed");
            return ExitCode.Configuration;
        }

        if (reading.Document is not null) return ExitCode.Done;
        errors.WriteLine("ha-agent: the imported configuration is not valid yet. Correct the errors above in "
            + (target ?? "the configuration"));
        return ExitCode.Configuration;
    }

    public static string? ReadFile(string file, TextWriter errors)
    {
        try
        {
            var isTooLarge = new FileInfo(file).Length > CibReader.MaxCharacters;
            if (!isTooLarge && UserText.Decode(File.ReadAllBytes(file)) is { } text) return text;
            errors.WriteLine(isTooLarge
                ? $"ha-agent: {file} is larger than {CibReader.MaxCharacters >> 20} MiB; nothing was read"
                : $"ha-agent: {UserText.Rejection(file)}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            errors.WriteLine($"ha-agent: {file} cannot be read: {e.Message}");
        }

        return null;
    }

    // Owner-only, because fence devices have passwords. Never overwrites a file.
    public static bool WriteFile(string target, byte[] text, TextWriter errors)
    {
        try
        {
            using var stream = PrivateFile.Create(target);
            stream.Write(text);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            errors.WriteLine($"ha-agent: {target} cannot be written: {e.Message}");
            return false;
        }
    }

    private static string Describe(string file, CibImportLine line)
    {
        var outcome = line.Outcome switch
        {
            CibImportOutcome.Translated => "translated",
            CibImportOutcome.EqualByDefault => "default",
            CibImportOutcome.NotSupported => "skipped",
        };
        var place = line.Line > 0 ? $"{file}:{line.Line}" : file;
        return $"{place}: {outcome}: {line.Element}: {line.Message}";
    }

    private static string Summary(CibImportResult importing, string target)
    {
        int Count(CibImportOutcome outcome) => importing.Lines.Count(line => line.Outcome == outcome);
        return $"{target}: {importing.Document!.Resources.Length} resources for nodes "
            + $"{string.Join(", ", importing.Nodes)}; of the CIB, {Count(CibImportOutcome.Translated)} elements were "
            + $"translated, {Count(CibImportOutcome.EqualByDefault)} match a default, "
            + $"{Count(CibImportOutcome.NotSupported)} were skipped";
    }
}
