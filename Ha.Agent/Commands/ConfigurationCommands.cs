using Ha.Agent.Administration.Validation;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Agent.Resources.Agents;
using Ha.Agent.Safety.Arbiter;
using Ha.Agent.Safety.Fencing;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Setup;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using Ha.Core.Primitives;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Agent.Commands;

/// <summary>The commands below <c>config</c>, except <c>edit</c> and <c>resolve</c>.</summary>
internal static class ConfigurationCommands
{
    public static int Show(AgentPaths paths, string? version, bool json, bool withSecrets)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var shown = ReadVersion(agent, version);
        if (!withSecrets) shown = shown with { Document = Masked(shown.Document!.Value.Span) };
        if (json)
        {
            Console.Out.WriteLine(JsonSerializer.Serialize(shown, HaJson.Default.ConfigurationView));
            return ExitCode.Done;
        }

        using var output = Console.OpenStandardOutput();
        output.Write(shown.Document!.Value.Span);
        output.Write("\n"u8);
        return ExitCode.Done;
    }

    public static byte[] Masked(ReadOnlySpan<byte> document) => HiddenSecrets.Write(HiddenSecrets.HideAll(document));

    public static ConfigurationDifference Masked(ConfigurationDifference one) => new(one.Pointer,
        one.Old is null ? null : HiddenSecrets.HideAll(one.Pointer, one.Old, ScriptIds.None),
        one.New is null ? null : HiddenSecrets.HideAll(one.Pointer, one.New, ScriptIds.None));

    public static byte[] Present(AgentPaths paths)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        return ReadVersion(agent, version: null).Document!.Value.ToArray();
    }

    /// <summary>Fails during a conflict: submitting this node's version would discard the other side's changes.
    /// </summary>
    public static byte[] PresentForChange(AgentPaths paths) =>
        ControlClient.Request(paths, new(ControlMethod.Snapshot)).Snapshot is { HasConfigurationConflict: true }
            ? throw new CommandException(MergeMessages.MergeInProgress().Text, ExitCode.Refused) : Present(paths);

    public static int Conflicts(AgentPaths paths, bool json, bool withSecrets)
    {
        var conflicts = ControlClient
            .Request(paths, new(ControlMethod.ConfigurationConflicts) { WithSecrets = withSecrets }).Conflicts ??
            throw new RequestFailedException("the agent's response has no conflicts");
        if (!withSecrets)
        {
            conflicts =
                [.. conflicts.Select(static one => one with { Differences = [.. one.Differences.Select(Masked)] })];
        }

        if (json)
        {
            Console.Out.WriteLine(JsonSerializer.Serialize(conflicts, HaJson.Default.ImmutableArrayObjectConflict));
            return ExitCode.Done;
        }

        foreach (var conflict in conflicts)
        {
            Console.Out.WriteLine($"{conflict.Name}: {conflict.InUse} (in use) -> {conflict.Node}");
            foreach (var one in conflict.Differences)
                Console.Out.WriteLine($"  {string.Join(' ', Line(one).Split('\n', StringSplitOptions.TrimEntries))}");
        }

        if (conflicts.IsEmpty) Console.Out.WriteLine("no conflict");
        return ExitCode.Done;
    }

    public static int History(AgentPaths paths, bool json)
    {
        var history =
            ControlClient.Request(paths, new(ControlMethod.ConfigurationHistory)).History ??
            throw new RequestFailedException("the agent's response has no history");
        if (json)
        {
            Console.Out.WriteLine(
                JsonSerializer.Serialize(history, HaJson.Default.ImmutableArrayConfigurationView));
            return ExitCode.Done;
        }

        foreach (var one in history)
        {
            Console.Out.WriteLine(
                $"{one.Version,-8} {ValueText.LocalTime(one.At)}  {one.Hash[..8]}  {one.Actor}: {one.Reason}"
                + (one.Summary is null ? "" : $"{(one.Reason.Length > 0 ? " " : "")}({one.Summary})"));
        }

        return ExitCode.Done;
    }

    public static int Diff(AgentPaths paths, string from, string? to, bool json, bool withSecrets)
    {
        var reply = ControlClient.Request(paths,
            new(ControlMethod.ConfigurationDifferences) { Version = from, ToVersion = to, WithSecrets = withSecrets });
        var changes = reply.Differences ??
            throw new RequestFailedException("the agent's response has no differences");
        if (!withSecrets) changes = [.. changes.Select(Masked)];
        if (json)
        {
            Console.Out.WriteLine(
                JsonSerializer.Serialize(changes, HaJson.Default.ImmutableArrayConfigurationDifference));
            return ExitCode.Done;
        }

        foreach (var one in changes) Console.Out.WriteLine(Line(one));
        if (changes.IsEmpty) Console.Out.WriteLine("no difference");
        return ExitCode.Done;
    }

    /// <summary>Validates a file against this node's ha.cf, and reports what each node lacks to run it.</summary>
    public static int Check(
        AgentPaths paths, string? path, bool json, TextWriter output, TextWriter errors, bool force = false)
    {
        var file = path ?? "the configuration";
        var bootstrap = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node);
        if (bootstrap.Configuration is not { } known)
        {
            CheckConfig.WriteFindings(bootstrap.Findings, errors);
            errors.WriteLine($"ha-agent: {file} was not checked: ha.cf has errors. Run 'ha-agent check-config'");
            return ExitCode.Configuration;
        }

        if ((path is null ? Present(paths) : ReadFile(paths, path, errors)) is not { } text) return ExitCode.Failed;
        var reading = ConfigurationReader.Read(text, FactsOf(known));
        List<DocumentFinding> found =
            [.. reading.Findings, .. reading.Document is { } document ? Lacks(paths, bootstrap, document, errors) : []];
        if (found.TrueForAll(static finding => finding.Severity != FindingSeverity.Error))
        {
            var (rejections, risks) = AskCluster(paths, text, force, errors);
            found.RemoveAll(warning => rejections.Exists(error => error.Pointer == warning.Pointer));
            found.AddRange(rejections);
            found.AddRange(risks.Concat(Effects(paths, reading, known))
                .DistinctBy(static finding => (finding.Pointer, finding.Problem)));
        }

        ImmutableArray<ConfigurationFinding> findings =
            [.. found.Select(finding => ConfigurationFiles.Located(file, finding))];
        if (json)
        {
            output.WriteLine(JsonSerializer.Serialize(
                new CheckConfigReport(
                    bootstrap.LocalNode, findings.All(other => other.Severity != FindingSeverity.Error), findings),
                CheckConfigJson.Default.CheckConfigReport));
        }
        else
        {
            CheckConfig.WriteFindings(findings, output);
        }

        var wrong = findings.Count(finding => finding.Severity == FindingSeverity.Error);
        if (wrong > 0) errors.WriteLine($"{file} has {wrong} {(wrong == 1 ? "error" : "errors")}");
        else if (!json) output.WriteLine($"{file} is valid");
        return wrong > 0 ? ExitCode.Configuration : ExitCode.Done;
    }

    private static List<DocumentFinding> Effects(
        AgentPaths paths, ConfigurationReading next, BootstrapConfiguration known)
    {
        try
        {
            if (ControlClient.Request(paths, new(ControlMethod.Situation)).Situation is not { } situation) return [];
            var present = ConfigurationText.Read(Encoding.UTF8.GetBytes(situation.Configuration.GetRawText()));
            return
            [
                .. RestartedResources.Find(DocumentCompiler.Compile(present, known.HaCf.Nodes), next.Active!),
                .. ServiceGenerator.ReviewAccess(next.Document!, present),
            ];
        }
        catch (Exception e) when (e is NotRunningException or RequestFailedException)
        {
            // The earlier requests have reported that.
            return [];
        }
    }

    private static (List<DocumentFinding> Rejections, List<DocumentFinding> Risks) AskCluster(
        AgentPaths paths, byte[] text, bool force, TextWriter errors)
    {
        var command = OperatorCommands.New(CommandKind.Configure) with { Document = text, Force = force };
        try
        {
            var reply = ControlClient.Request(paths, new(ControlMethod.CheckConfiguration) { Command = command });
            var rejections = (reply.Answer?.Rejection?.ToRemarks() ?? []).Select(static remark =>
                new DocumentFinding(FindingSeverity.Error, remark.Pointer, remark.Problem, remark.Advice));
            var risks = (reply.Review?.Risks ?? []).Select(static risk => new DocumentFinding(
                FindingSeverity.Warning, "/services", risk.Text.TrimEnd('.'),
                risk.NeedsConfirmation ? "the change needs confirmation" : "check that this is intended"));
            return ([.. rejections], [.. risks]);
        }
        catch (NotRunningException)
        {
            // The check of the prerequisites has reported that.
            return ([], []);
        }
        catch (RequestFailedException e)
        {
            errors.WriteLine($"ha-agent: the cluster did not validate the change: {e.Message}");
            return ([], []);
        }
    }

    public static string Line(ConfigurationDifference one) =>
        $"{one.Pointer}: {one.Old ?? "nothing"} -> {one.New ?? "nothing"}";

    private static ClusterFacts FactsOf(BootstrapConfiguration known) =>
        new(known.HaCf.Nodes, known.HaCf.Deadtime, known.HaCf.Keepalive, known.HaCf.Watchdog is not null);

    // Findings that concern only this node omit its name.
    private static IEnumerable<DocumentFinding> Lacks(
        AgentPaths paths, BootstrapReading bootstrap, ConfigurationDocument document, TextWriter errors)
    {
        var own = AgentFindings(paths, bootstrap, document);
        var others =
            new OtherNodes(silence => errors.WriteLine($"ha-agent: {silence}")).CollectFindings(paths, document);
        return own.Select(finding => (Node: bootstrap.LocalNode, Finding: finding)).Concat(others)
            .GroupBy(static one => (one.Finding.Pointer, one.Finding.Problem))
            .Select(same =>
            {
                var (node, finding) = same.First();
                var nodes = ListText.And(same.Select(static one => one.Node));
                return nodes == bootstrap.LocalNode ? finding : finding with
                {
                    Problem = $"{nodes}: {finding.Problem}",
                    Severity = node == bootstrap.LocalNode ? finding.Severity : FindingSeverity.Warning,
                };
            });
    }

    // Validation by the resource agents installed on this node.
    private static ImmutableArray<DocumentFinding> AgentFindings(
        AgentPaths paths, BootstrapReading bootstrap, ConfigurationDocument document)
    {
        var known = bootstrap.Configuration!;
        var environment = ScriptEnvironment.Create(paths, bootstrap.LocalNode, known.HaCf);
        var groups = ControlGroup.Open();
        var check = new ResourceCheck(environment, new AgentInventory(environment, groups));
        var devices = new FenceDeviceCheck(FenceAgents.Of(paths.ConfigDirectory, new DeviceProcess(groups)));
        return new DocumentCheck(FactsOf(known), check, devices, static () => null)
        {
            Node = bootstrap.LocalNode,
            Arbiter = new ArbiterCheck(new(bootstrap.LocalNode, "", known.HaCf.Nodes), ArbiterProgram.Own),
        }.Find(document);
    }

    /// <summary>Replaces the active configuration with a file.</summary>
    public static int Set(AgentPaths paths, string file, string? expected, string reason, bool force, TimeSpan? wait,
        Confirmation? confirmation)
    {
        if (ReadFile(paths, file, Console.Error) is not { } text) return ExitCode.Failed;
        if (text.Length <= ConfigurationReader.MaxBytes && UserText.Decode(text) is null)
            throw CommandInput.NotText(file, ExitCode.Configuration);
        if ((expected ?? VersionIn(text)) is { } version)
        {
            // When waiting, the nodes report these warnings themselves.
            if (wait is null) WarnOfLacks(paths, file, text);
            return Submit(paths, text, version, reason, force, wait, confirmation);
        }

        Console.Error.WriteLine($"ha-agent: {file} has no version. Start from the output of " +
            "'ha-agent config show', or pass the base version with --expect");
        return ExitCode.Usage;
    }

    /// <param name="delay">Null switches it off.</param>
    public static int SetEarlyTakeover(AgentPaths paths, TimeSpan? delay, string reason, TimeSpan? wait) =>
        ChangeOptions(paths, present => delay is { } silence
            ? EarlyTakeoverDefaults.Enable(present, silence) : EarlyTakeoverDefaults.Disable(present), reason, wait);

    /// <summary>Submits a change of the configuration, unless it leaves the options as they are.</summary>
    public static int ChangeOptions(
        AgentPaths paths, Func<ConfigurationDocument, ConfigurationDocument> change, string reason, TimeSpan? wait)
    {
        var present = ConfigurationText.Read(PresentForChange(paths));
        var wanted = change(present);
        if (wanted.Options != present.Options)
            return Submit(paths, ConfigurationText.Write(wanted), $"{present.Version}", reason, force: false, wait);
        Console.Out.WriteLine("Nothing was changed: the configuration already has this setting");
        return ExitCode.Done;
    }

    private static void WarnOfLacks(AgentPaths paths, string file, byte[] text)
    {
        var bootstrap = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node);
        if (bootstrap.Configuration is not { } known
            || ConfigurationReader.Read(text, FactsOf(known)).Document is not { } document) return;
        CheckConfig.WriteFindings([.. Lacks(paths, bootstrap, document, Console.Error)
            .Where(static other => other.Severity == FindingSeverity.Warning)
            .Select(finding => ConfigurationFiles.Located(file, finding))], Console.Error);
    }

    public static int Submit(AgentPaths paths, byte[] text, string expected, string reason, bool force, TimeSpan? wait,
        Confirmation? confirmation = null) =>
        OperatorCommands.Run(paths, OperatorCommands.New(CommandKind.Configure) with
        {
            Document = text, Reason = reason, Force = force, ExpectedVersion = expected,
        }, wait, confirmation);

    /// <summary>Prints the changes and the risks of a rollback.</summary>
    public static int PreviewRollback(AgentPaths paths, OperatorCommand rollback)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        Diff(paths, ReadVersion(agent, version: null).Version, rollback.ToVersion, json: false, withSecrets: false);
        var reply = agent.Request(new(ControlMethod.CheckConfiguration) { Command = rollback });
        Console.Out.Write(RiskPrompt.Describe(reply.Review?.Risks));
        return reply.Answer?.Rejection is { } rejection ? OperatorCommands.Report(rejection) : ExitCode.Done;
    }

    /// <summary>One version with its text; null selects the active one.</summary>
    public static ConfigurationView ReadVersion(ControlClient agent, string? version) =>
        agent.Request(new(ControlMethod.Configuration) { Version = version })
            .Configuration ?? throw new RequestFailedException("the agent's response has no configuration");

    private static byte[]? ReadFile(AgentPaths paths, string file, TextWriter errors)
    {
        try
        {
            // Reads one byte over the limit, so that the parser reports the size.
            if (StateFile.Read(file, ConfigurationReader.MaxBytes) is { } text)
                return MaskedFile.Restore(paths, file, ConfigurationReader.ToUtf8(text));
            errors.WriteLine($"ha-agent: {file} does not exist");
        }
        catch (StateException e)
        {
            errors.WriteLine($"ha-agent: {e.Message}");
        }

        return null;
    }

    /// <summary>The version that a text is based on, or null. Invalid JSON is left for the parser to report.</summary>
    public static string? VersionIn(byte[] text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            return document.RootElement.ValueKind == JsonValueKind.Object
                && document.RootElement.TryGetProperty("version", out var version)
                && version.ValueKind == JsonValueKind.Object
                && version.TryGetProperty("epoch", out var epoch) && epoch.TryGetInt64(out var major)
                ? new ConfigurationVersion(major,
                    version.TryGetProperty("update", out var update) && update.TryGetInt64(out var minor) ? minor : 0)
                    .ToString()
                : null;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return ConfigurationVersion.None.ToString();
        }
    }
}
