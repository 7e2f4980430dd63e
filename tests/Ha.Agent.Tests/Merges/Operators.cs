using System.Text;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Tests.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Merges;

/// <summary>Makes the changes of a plan, and records which of them a node acknowledges.</summary>
internal sealed class Operators(MergeCluster cluster, ChangeLedger ledger)
{
    /// <summary>A service's raw line that needs a file.</summary>
    public const string ErrorFile = "errorfile 503 ";

    /// <summary>The only file that no service needs.</summary>
    public const string Removable = "notes";

    /// <summary>The word by which a step resolves a conflict with the version in use.</summary>
    public const string InUse = "used";

    /// <summary>The number of the certificate that all plans begin with.</summary>
    public const int FirstCertificate = 20;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private int lastValue = 1000 + (ledger.Changes.Count * 10);

    public static Dictionary<string, string> ValuesOf(ConfigurationDocument document) =>
        document.Services.Select(static one => ($"services/{one.Id}", one.Servers[0].Address[^4..]))
            .Concat(document.Locations.Select(static one => ($"locations/{one.Id}", $"{one.Score}"))).ToDictionary();

    public static Dictionary<string, string> ValuesOf(FileSetContent content) => content.Files
        .Where(static file => file.Origin != FileOrigin.Services)
        .ToDictionary(static file => file.Path, static file => file.Hash);

    /// <summary>The value that an operator gets by choosing a version.</summary>
    public static string? ValueOf(ConfigurationDocument document, UnusedVersion unused) =>
        ValuesOf(OpenConflicts.Resolve(document, new(unused.Node, unused.Name))!).GetValueOrDefault(unused.Name);

    public static string NameOf(ManagedFile file) => Path.GetFileNameWithoutExtension(file.Path);

    public static IEnumerable<ManagedFile> UsableFiles(MergeAgent agent) =>
        agent.Content.Files.Where(static file => file.Origin != FileOrigin.Services && NameOf(file) != Removable);

    public static bool IsUsed(MergeAgent agent, string certificate) => agent.Editor.InUse.Services
        .Concat(agent.Editor.Current.Services).Concat(OpenConflicts.Services(agent.Editor.Current))
        .Any(service => service.Certificates.Contains(certificate));

    /// <summary>Creates one object of each kind, which both sides of a partition can then change.</summary>
    public void Populate(string node)
    {
        PlanStep[] steps =
        [
            new(node, StepKind.PutService, "a"), new(node, StepKind.PutLocation, "first"),
            new(node, StepKind.PutCertificate, "shop", $"{FirstCertificate}"), new(node, StepKind.PutFile, "page1"),
        ];
        foreach (var step in steps)
        {
            Perform(step);
            cluster.Converge();
        }
    }

    /// <summary>A change does nothing if its node is off, or if it removes what is absent or in use.</summary>
    public void Perform(PlanStep step)
    {
        var (host, name) = (cluster.HostOf(step), step.Words[0]);
        if (host.Agent is not { } agent) return;
        switch (step.Kind)
        {
            case StepKind.PutService or StepKind.RemoveService:
                agent.Edit(() => ChangeServiceAsync(agent, host, step));
                break;
            case StepKind.PutLocation or StepKind.RemoveLocation:
                ChangeLocation(agent, host, name, step.Kind == StepKind.PutLocation ? ++lastValue : null);
                break;
            case StepKind.PutCertificate:
                var number = step.Number(1);
                Write(agent, host, MergeAgent.Layout.Certificate(name), cluster.Certificates.Files[number], number);
                break;
            case StepKind.RemoveCertificate when !IsUsed(agent, name):
                Write(agent, host, MergeAgent.Layout.Certificate(name), null);
                break;
            case StepKind.PutFile:
                Write(agent, host, $"/etc/lb/{name}", Encoding.ASCII.GetBytes($"{++lastValue}"));
                break;
            case StepKind.RemoveFile:
                Write(agent, host, $"/etc/lb/{name}", null);
                break;
            case StepKind.Resolve:
                ResolveConfiguration(host, keepsInUse: step.Words[0] == InUse);
                ResolveFiles(host, keepsInUse: step.Words[1] == InUse);
                break;
        }
    }

    /// <summary>Runs <c>config resolve</c> for the first conflict; null if there is none, or if it is rejected.
    /// </summary>
    public Dictionary<string, string?>? ResolveConfiguration(MergeHost host, bool keepsInUse)
    {
        var (agent, document) = (host.Agent!, host.Agent!.Editor.Current);
        if (document.Conflicts is not [var first, ..]) return null;
        var node = keepsInUse ? first.InUse : first.Node;
        if (agent.Command(NewCommand(agent) with { Resolves = new(node) }).Rejection is not null) return null;
        return document.Conflicts.GroupBy(static unused => unused.Name)
            .Where(versions => versions.Any(unused => unused.Node == node || unused.InUse == node))
            .ToDictionary(static versions => versions.Key, versions =>
            {
                var inUse = ValuesOf(document).GetValueOrDefault(versions.Key);
                var chosen = versions.FirstOrDefault(one => one.Node == node) is { } its
                    ? ValueOf(document, its) : inUse;
                RecordChoice(host, versions.Key, chosen, [inUse, .. versions.Select(one => ValueOf(document, one))]);
                return chosen;
            });
    }

    /// <summary>Submits what <c>files overwrite</c> or <c>files rollback</c> submits for a conflict.</summary>
    public Dictionary<string, string?>? ResolveFiles(MergeHost host, bool keepsInUse)
    {
        var (agent, inUse) = (host.Agent!, ValuesOf(host.Agent!.Content));
        if (agent.Set.Conflicts is not [_, ..] open) return null;
        var change = new FileChange(FakeService.Set, "anna", "", keepsInUse ? [] : [.. open])
        {
            EndsConflict = true, OverwritesAll = true,
        };
        if (agent.Submit(change) is null) return null;
        var values = FileValues.Of(agent.Set.Head, agent.Content);
        return open.ToDictionary(static edit => edit.Path, edit =>
        {
            var chosen = keepsInUse ? inUse.GetValueOrDefault(edit.Path) : edit.File?.Hash;
            RecordChoice(host, edit.Path, chosen, [.. values[edit.Path].Select(static value => value.File?.Hash)]);
            return chosen;
        });
    }

    private static OperatorCommand NewCommand(MergeAgent agent) =>
        new() { Id = agent.NewId(), Kind = CommandKind.Configure, Actor = "anna" };

    private void RecordChoice(MergeHost host, string name, string? chosen, string?[] seen) =>
        Record(host, new(name, null, [.. seen.Except([chosen]).OfType<string>()]) { IsResolution = true });

    private Change Record(MergeHost host, Change change)
    {
        cluster.Note($"{host.Name}: {change}");
        ledger.Changes.Add(change);
        return change;
    }

    private Change Record(MergeHost host, string name, string? value, string? seen, int? validity = null) =>
        Record(host, new(name, value, seen is null ? [] : [seen]) { Validity = validity });

    // As a command with --wait does. The outcome is null while it is unknown.
    private void Await(MergeAgent agent, Change change, Func<bool?> outcome, int polls = 400)
    {
        if (outcome() is not { } succeeded)
        {
            if (polls > 0) agent.Later(PollInterval, () => Await(agent, change, outcome, polls - 1));
            return;
        }

        change.IsAcknowledged = succeeded;
        cluster.Note($"{(succeeded ? "acknowledged" : "failed")}: {change}");
    }

    private void AwaitRollout(MergeAgent agent, Change change, string id) => Await(agent, change,
        () => agent.StateOf(id) is var state && state == RolloutState.Running ? null : state == RolloutState.Succeeded);

    private async Task ChangeServiceAsync(MergeAgent agent, MergeHost host, PlanStep step)
    {
        var (id, document) = (step.Words[0], agent.Editor.Current);
        var current = document.Services.FirstOrDefault(service => service.Id == id);
        var value = step.Kind == StepKind.PutService ? $"{++lastValue}" : null;
        if (current is null && value is null) return;
        var file = UsableFiles(agent).FirstOrDefault(usable => NameOf(usable) == step.Words.ElementAtOrDefault(1));
        if (file?.Origin == FileOrigin.Certificates) ledger.Needed.Add(file.Path);
        var service = new ServiceDefinition
        {
            // The last two are invalid together.
            Id = id, Listen = [$"{MergeCluster.Vip}:{8000 + Math.Min(id[0] - 'a', 2)}"],
            Servers = [new() { Address = $"192.0.2.11:{value}" }],
            Certificates = file?.Origin == FileOrigin.Certificates ? [Path.GetFileNameWithoutExtension(file.Path)] : [],
            BackendLines = file?.Origin == FileOrigin.User ? [ErrorFile + file.Path] : [],
        };
        var request = new ServiceRequest
        {
            Action = value is null ? ServiceAction.Remove : current is null ? ServiceAction.Add : ServiceAction.Put,
            Id = id, Service = service,
            ExpectedTag = current is null ? null : ServicePlanner.TagOf(current, document.Version),
        };
        var change = Record(host, $"services/{id}", value, ValuesOf(document).GetValueOrDefault($"services/{id}"));
        var reply = await agent.Services.RespondAsync(new(ControlMethod.Services) { Services = request }, "anna");
        if (!agent.IsRunning) return;
        if (reply.Rollout is { } rollout) AwaitRollout(agent, change, rollout.Id);
        else cluster.Note($"rejected: {change}: {reply.Rejection!.Detail}");
        if (reply.Rejection?.Kind is ChangeRejectionKind.Invalid) ledger.Changes.Remove(change);
    }

    // As `config set` does.
    private void ChangeLocation(MergeAgent agent, MergeHost host, string id, int? value)
    {
        var document = agent.Editor.Current;
        var seen = ValuesOf(document).GetValueOrDefault($"locations/{id}");
        if (seen is null && value is null) return;
        var locations = document.Locations.RemoveAll(location => location.Id == id);
        if (value is { } score)
            locations = locations.Add(new() { Id = id, Resource = "vip", Node = host.Name, Score = score });
        var answer = agent.Command(NewCommand(agent) with
        {
            Document = ConfigurationText.Write(document with { Locations = locations, Conflicts = [] }),
            ExpectedVersion = $"{document.Version}",
        });
        if (answer.OperationId is not { } operation) return;
        Await(agent, Record(host, $"locations/{id}", value is null ? null : $"{value}", seen),
            () => agent.Engine.Snapshot!.Operations.FirstOrDefault(other => other.Id == operation)?.State switch
            {
                CommandState.Failed => false,
                CommandState.Succeeded when agent.Editor.Current.Version is var newest && newest != document.Version
                    && agent.Engine.Configurations.HasWritten(newest) => true,
                _ => null,
            });
    }

    private void Write(MergeAgent agent, MergeHost host, string path, byte[]? content, int? validity = null)
    {
        var seen = ValuesOf(agent.Content).GetValueOrDefault(path);
        if (host.Machine.IsFull || (seen is null && content is null)) return;
        var file = content is null ? null : new ManagedFile
        {
            Path = path, Hash = host.Machine.AddBlob(content), Size = content.Length,
            Origin = validity is null ? FileOrigin.User : FileOrigin.Certificates, IsSecret = validity is not null,
        };
        // A file that is no longer managed stays on disk.
        var change = new FileChange(FakeService.Set, "anna", "", [new(path, file, seen ?? FileEdit.Absent)])
        {
            Overwrite = Path.GetFileName(path) == Removable && seen is null ? [path] : [],
        };
        if (agent.Submit(change) is { } id)
            AwaitRollout(agent, Record(host, path, file?.Hash, seen, validity), id);
    }
}
