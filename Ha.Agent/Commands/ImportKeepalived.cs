using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Setup;
using Ha.Core.Model;

namespace Ha.Agent.Commands;

/// <summary>
/// <c>ha-agent import --keepalived FILE</c> (docs/getting-started/migrating-from-keepalived.md). It needs neither an
/// agent nor root.
/// </summary>
internal static class ImportKeepalived
{
    /// <param name="nodes">The node of each file; empty for <c>node1</c>, <c>node2</c> and so on.</param>
    /// <param name="target">The file to write; null prints the configuration, and the report as errors.</param>
    public static int Run(string[] paths, string[] nodes, string? target, TextWriter output, TextWriter errors)
    {
        if (nodes.Length == 0)
            nodes = [.. Enumerable.Range(1, Math.Max(2, paths.Length)).Select(static n => $"node{n}")];
        if (nodes.Distinct().Count() != nodes.Length || nodes.Length < paths.Length
            || nodes.Length > MembershipView.MaxNodes)
        {
            throw new CommandException(
                $"--nodes needs a different name for each file, and at most {MembershipView.MaxNodes}", ExitCode.Usage);
        }

        var import = Read(paths, nodes);
        var report = target is null ? errors : output;
        foreach (var line in import.Lines) report.WriteLine(KeepalivedFiles.Describe(line));
        foreach (var warning in import.Warnings) errors.WriteLine(KeepalivedFiles.Describe(warning));
        if (import.HasErrors) return ExitCode.Configuration;

        var text = ConfigurationText.Write(import.Document);
        if (target is null) output.WriteLine(Encoding.UTF8.GetString(text));
        else if (!ImportCib.WriteFile(target, [.. text, (byte)'\n'], errors)) return ExitCode.Failed;
        report.WriteLine(Summary(import, target ??= "configuration"));
        var reading =
            ConfigurationReader.Read(text, new ClusterFacts(import.Nodes, SetupTimers.Deadtime, TimeSpan.Zero));
        foreach (var finding in reading.Findings)
            errors.WriteLine($"{ValueText.Of(finding.Severity)}: {target}: {finding}");
        return reading.Document is null ? ExitCode.Configuration : ExitCode.Done;
    }

    private static KeepalivedImport Read(string[] paths, string[] nodes)
    {
        try
        {
            return KeepalivedImport.Of([.. nodes], [.. paths.Select(KeepalivedFiles.Read)], KeepalivedFiles.HostOf);
        }
        catch (SetupException e)
        {
            throw new CommandException(e.Message, ExitCode.Failed);
        }
    }

    private static string Summary(KeepalivedImport import, string target)
    {
        int Count(params ImportOutcome[] outcomes) => import.Lines.Count(line => outcomes.Contains(line.Outcome));
        return $"{target}: for the nodes {string.Join(", ", import.Nodes)} (--nodes sets the names); "
            + $"lines translated: {Count(ImportOutcome.Translated)}, default: {Count(ImportOutcome.Default)}, "
            + $"not supported: {Count(ImportOutcome.NotSupported, ImportOutcome.Invalid)}; "
            + $"warnings: {import.Warnings.Length}";
    }
}
