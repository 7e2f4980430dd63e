using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using Ha.Core.Model;
using Ha.Core.Primitives;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Agent.Commands;

internal sealed record SimulateOptions
{
    public SimulationRequest Scenario { get; init; } = new();

    /// <summary>File with another configuration; null: the one that is active.</summary>
    public string? Configuration { get; init; }

    /// <summary>A file with a saved state; null to query the agent.</summary>
    public string? State { get; init; }

    public string? SaveState { get; init; }

    public bool WithSecrets { get; init; }

    public bool Json { get; init; }

    public bool Scores { get; init; }
}

/// <summary><c>ha-agent simulate</c>: predicts the cluster's reaction with the real decision code. Read-only.</summary>
internal sealed class SimulateCommand(SimulateOptions options, TextWriter output, TextWriter errors)
{
    private const int MaxStateBytes = 16 * 1024 * 1024;

    public int Run(AgentPaths paths)
    {
        if (Begin(paths) is not { } situation) return ExitCode.Failed;
        if (options.SaveState is { } file && !Save(file, situation)) return ExitCode.Failed;
        if (situation.Coordinator is null)
            return Fail($"{situation.Node} has not joined the cluster. Retry when 'ha-agent status' shows it online");

        var facts = new ClusterFacts([.. situation.State.Nodes.Select(static node => node.Name)],
            TimeSpan.FromMilliseconds(situation.DeadtimeMs), TimeSpan.FromMilliseconds(situation.KeepaliveMs));
        if (!Read("the active configuration", Text(situation.Configuration), facts, out var active))
            return ExitCode.Configuration;
        var configuration = active;
        if (options.Configuration is { } name)
        {
            if (ReadFile(name, ConfigurationReader.MaxBytes) is not { } text) return ExitCode.Failed;
            // A mask on one side only would count as a changed parameter, and so as a restart.
            text = HiddenSecrets.Restore(ConfigurationReader.ToUtf8(text), Text(situation.Configuration),
                ImmutableArray.CreateBuilder<ProblemError>()).ToArray();
            if (!Read(name, text, facts, out configuration)) return ExitCode.Configuration;
            if (options.State is not null && HiddenSecrets.HasMasks(Text(situation.Configuration)))
                configuration = Compile(HiddenSecrets.Write(HiddenSecrets.HideAll(text)), facts);
        }

        var assumptions = new List<string>();
        if (options.Configuration is not null) assumptions.Add($"{options.Configuration} is the configuration");
        var state = SimulatedReconfiguration.Adopt(active, configuration, situation.State);
        if (Assume(configuration, state, assumptions) is not { } assumed) return ExitCode.Usage;
        var walk = SimulatedWalk.Run(configuration, state, assumed);
        if (options.Json) SimulationJson.Write(configuration, walk, assumptions, situation, output);
        else output.Write(WalkText.Of(configuration, walk, assumptions, Origin(situation), options.Scores));
        return walk.Settles ? ExitCode.Done : ExitCode.Failed;
    }

    private string Origin(ClusterSituation situation)
    {
        var from = options.State is { } file ? $"From {file}: state" : "State";
        return $"{from} on {situation.Node} at {ValueText.LocalTime(situation.State.At)}";
    }

    private ClusterSituation? Begin(AgentPaths paths)
    {
        if (options.State is { } file) return ReadState(file);
        return ControlClient.Request(paths, new(ControlMethod.Situation)).Situation ??
            throw new RequestFailedException("the agent's response has no state; it may be too old");
    }

    private ClusterSituation? ReadState(string file)
    {
        if (ReadFile(file, MaxStateBytes) is not { } text) return null;
        try
        {
            if (JsonSerializer.Deserialize(text, HaJson.Default.ClusterSituation) is { } situation
                && IsPossible(situation.State)) return situation;
            errors.WriteLine($"ha-agent: {file} is not a valid state file: it has no, too many or duplicate nodes");
        }
        catch (JsonException e)
        {
            errors.WriteLine($"ha-agent: {file} was not written by --save-state: line {e.LineNumber + 1} is invalid");
        }

        return null;
    }

    private static bool IsPossible(ClusterState state) =>
        !state.Nodes.IsDefaultOrEmpty && state.Nodes.Length <= MembershipView.MaxNodes
        && state.Nodes.DistinctBy(static node => node.Name).Count() == state.Nodes.Length;

    private bool Save(string file, ClusterSituation situation)
    {
        try
        {
            using var saved = new FileStream(file, new FileStreamOptions
            {
                Mode = FileMode.Create, Access = FileAccess.Write,
                UnixCreateMode = options.WithSecrets ? PrivateFile.Mode : null,
            });
            JsonSerializer.Serialize(saved,
                options.WithSecrets ? situation : HiddenSecrets.HideAll(situation), HaJson.Default.ClusterSituation);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            errors.WriteLine($"ha-agent: {file} cannot be written: {e.Message}");
            return false;
        }
    }

    private byte[]? ReadFile(string file, int limit)
    {
        try
        {
            if (new FileInfo(file).Length <= limit) return File.ReadAllBytes(file);
            errors.WriteLine($"ha-agent: {file} is larger than {limit >> 20} MiB; nothing was read");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            errors.WriteLine($"ha-agent: {file} cannot be read: {e.Message}");
        }

        return null;
    }

    private bool Read(string name, byte[] text, ClusterFacts facts, out ActiveConfiguration configuration)
    {
        var reading = ConfigurationReader.Read(ConfigurationReader.ToUtf8(text), facts);
        // The masks of a saved state are no valid values, but the planner does not read them.
        if (reading.Active is null && options.State is not null && HiddenSecrets.MaskedPointers(text) is var masked
            && reading.Findings.All(one => one.Severity != FindingSeverity.Error || masked.Contains(one.Pointer)))
        {
            configuration = Compile(text, facts);
            return true;
        }

        foreach (var finding in reading.Findings)
        {
            // The warnings of the active configuration have been reported before.
            if (finding.Severity == FindingSeverity.Warning && options.Configuration != name) continue;
            var word = finding.Severity == FindingSeverity.Error ? "error" : "warning";
            errors.WriteLine($"{word}: {name}: {finding}");
        }

        configuration = reading.Active!;
        if (reading.Active is not null) return true;
        errors.WriteLine($"ha-agent: {name} is invalid; nothing was simulated");
        return false;
    }

    private ClusterState? Assume(ActiveConfiguration configuration, ClusterState state, List<string> words)
    {
        var (assumed, reported, refusal) = Assumptions.Apply(configuration, state, options.Scenario);
        if (refusal is not null) errors.WriteLine($"ha-agent: {refusal}");
        words.AddRange(reported);
        return assumed;
    }

    private static ActiveConfiguration Compile(byte[] text, ClusterFacts facts) =>
        DocumentCompiler.Compile(ConfigurationText.Read(text), facts.Nodes);

    private static byte[] Text(JsonElement document) => System.Text.Encoding.UTF8.GetBytes(document.GetRawText());

    private int Fail(string why)
    {
        errors.WriteLine($"ha-agent: {why}");
        return ExitCode.Failed;
    }
}
