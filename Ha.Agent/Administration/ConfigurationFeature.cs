using Ha.Agent.Administration.Appliance;
using Ha.Agent.Administration.Validation;
using Ha.Agent.LoadBalancing;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.State;
using Ha.Agent.Resources.Agents;
using Ha.Agent.Safety;
using Ha.Agent.Safety.Arbiter;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Administration;

/// <summary>Validates commands and cluster configurations, and stores and activates what the nodes have agreed.
/// </summary>
internal sealed class ConfigurationFeature : Feature
{
    private readonly AgentContext agent;
    private readonly FeatureSet features;
    private readonly DocumentWarnings warnings;
    private readonly DocumentReader reader;
    private readonly DocumentCheck documents;
    private readonly CommandRequests commands;
    private readonly AgentRequests agents;
    private readonly StoredOperations stored;
    private readonly LoadBalancerFeature balancer;
    private readonly HaproxyInstances haproxies;
    private readonly ApplianceRequests appliance;

    public ConfigurationFeature(AgentContext agent, FeatureSet features, DocumentWarnings warnings,
        SafetyFeature safety, LoadBalancerFeature balancer, HaproxyInstances haproxies)
    {
        this.haproxies = haproxies;
        (this.agent, this.features, this.warnings, this.balancer) = (agent, features, warnings, balancer);
        var inventory = new AgentInventory(agent.Environment, agent.Groups);
        reader = new(agent.Facts, Current);
        documents = new(agent.Facts, new ResourceCheck(agent.Environment, inventory), safety.Fences.Check, Current)
        {
            Node = agent.Node, Arbiter = new(safety.Identity, ArbiterProgram.Own),
            Services = (document, earlier, files) =>
                balancer.Generator.CheckIfReadable(document, earlier, set => balancer.Files.Proposed(set, files)),
        };
        commands = new(agent.Commands, reader, new(agent.Publication, () => agent.Store.Current), ValidateAsync,
            balancer.Merger.Restrict, balancer.Generator.Risks.Review, agent.Reports.OfDocument);
        agents = new(inventory, safety.Fences.Agents, safety.Fences.Tester, Current);
        stored = new(agent.Store);
        appliance = new(balancer.Appliance,
            new(balancer.Files, commands.RespondAsync, CheckStepAsync, agent.View.Cluster, () => agent.Store.Current));
    }

    public override void Register(FeatureRoutes routes)
    {
        routes.OnRequestAsync(ControlMethod.Command, SubmitAsync);
        routes.OnRequestAsync(ControlMethod.CheckConfiguration, async call =>
            RejectRollback(call.Request.Command) is { } rejection ? call.Refuse(rejection)
                : await commands.CheckAsync(call, Current()?.Version, balancer.CheckAsync));
        routes.OnRequestAsync(ControlMethod.Situation, DescribeAsync);
        routes.OnRequestAsync(ControlMethod.Appliance, appliance.RespondAsync);
        foreach (var method in ConfigurationReplies.Methods)
            routes.OnRequest(method, call => ConfigurationReplies.Of(call.Request, agent.Store.State));
        foreach (var method in
            (ControlMethod[])[ControlMethod.ResourceAgents, ControlMethod.FenceAgents, ControlMethod.TestFenceDevice])
            routes.OnRequestAsync(method, call => agents.RespondAsync(call.Request).WaitAsync(call.Cancellation));
        routes.OnMessage(PeerTopics.ValidationRequest,
            new PeerValidationResponder(reader, documents, agent.Inputs.SendToPeers).Receive);
    }

    public override ClusterSnapshot Complete(ClusterSnapshot snapshot) => stored.Complete(
        warnings.Findings is { Count: > 0 } found
            ? snapshot with { Warnings = [.. snapshot.Warnings, .. found.Select(static finding => $"{finding}")] }
            : snapshot);

    public override IEnumerable<ServiceFinding> FindProblems() => agent.Store.IsStored != false ? [] :
    [
        new(agent.Node, agent.Node, ServiceFinding.ConfigurationUnsaved,
            HostMessages.HostConfigurationUnsaved(agent.Node).Text, HostMessages.HostCheckDisk(agent.Node).Text),
    ];

    public override void Dispose() => appliance.Dispose();

    private ConfigurationDocument? Current() => agent.Store.Current.Current?.Document;

    private async Task<ControlReply> SubmitAsync(ControlCall call)
    {
        var (command, rejection) = (call.Request.Command, (CommandRejection?)null);
        if (command is { Server: not null } asked && agent.Cluster is { } cluster)
        {
            // Away from the caller's thread: this queries HAProxy.
            (command, rejection) = await Task.Run(
                () => new ServerGuard(cluster, balancer.FindService, ReadServers).Review(asked), call.Cancellation);
        }

        rejection ??= RejectRollback(command) ?? UnfitTargets.Refuse(command, agent.Cluster);
        return rejection is not null ? call.Refuse(rejection)
            : await commands.RespondAsync(call with { Request = call.Request with { Command = command } });
    }

    private Task<ControlReply> CheckStepAsync(ControlCall call) =>
        commands.CheckAsync(call, Current()?.Version, async (document, check) =>
        {
            ChangeSteps.ThrowIfAny(await balancer.CheckAsync(document, check));
            return [];
        });

    private CommandRejection? RejectRollback(OperatorCommand? command) =>
        RollbackGuard.Reject(command, agent.Store.Current,
            () => balancer.Files.Unavailable() is null ? balancer.Files.All().AsEnumerable() : null)
        ?? PendingMigration.RejectRollback(command, agent.Store.Current);

    private List<ConfiguredServer> ReadServers(string resource) => haproxies.Find(resource) is { } haproxy
        ? ConfiguredServer.Of(haproxy.Status(), agent.Environment.Variables) : [];

    private async Task<ImmutableArray<DocumentFinding>> ValidateAsync(
        ConfigurationDocument document, OperatorCommand command)
    {
        var changesFrontends = command.Files is { IsEmpty: false }
            || ServiceEquality.Unchanged(Current(), document).Count < document.Services.Length;
        var ofHost = Task.Run(() =>
        {
            var next = DocumentCompiler.Compile(document, agent.Facts.Nodes);
            return new NodeAddresses(agent.Settings.Media, agent.View.Cluster)
                .CheckChanged(document, next, agent.Configuration,
                    [.. agent.Store.Current.Records.Select(static record => record.Document)], agent.Node)
                .AddRange(new NewDependencies(agent.Configuration, RunsHere, BootUnits.Exists)
                    .Check(document, next, changesFrontends));
        });
        return [.. await documents.FindAsync(document, command.Files), .. await ofHost];
    }

    // A virtual IP counts wherever it is, because a standby is expected to have the owner's units.
    private bool RunsHere(string id) => (agent.Cluster?.Groups ?? []).Any(group =>
        group.Resources.Any(resource => (resource.Id == id || group.Id == id)
            && (resource.Vip is null ? group.ActiveOn.Contains(agent.Node) : !group.ActiveOn.IsEmpty)));

    private async Task<ControlReply> DescribeAsync(ControlCall call)
    {
        if (await agent.Publication.StateAsync(call.Cancellation) is not { } published)
            return call.Fail("the heartbeat loop is not responding; see 'ha-agent status'");
        using var json = JsonDocument.Parse(ConfigurationText.Write(Current()! with { Conflicts = [] }));
        return call.Reply with
        {
            Situation = new()
            {
                Node = agent.Node, Coordinator = published.Snapshot.View?.Coordinator, State = published.State,
                KeepaliveMs = (long)agent.Settings.Keepalive.TotalMilliseconds,
                DeadtimeMs = (long)agent.Settings.Deadtime.TotalMilliseconds, Configuration = json.RootElement.Clone(),
            },
        };
    }

    public void Activate(StoreConfiguration adopted)
    {
        var before = Current();
        agent.Store.Store(adopted.History, adopted.Sides);
        if (adopted.History.Current is { } current) WarnAbout(current.Document, before);
        features.Configure(agent.Configuration = adopted.Active);
    }

    // Away from the loop: this runs resource agents.
    private void WarnAbout(ConfigurationDocument adopted, ConfigurationDocument? before) => _ = Task.Run(async () =>
    {
        warnings.Refresh();
        DocumentReplies.Warn(await documents.FindMissingAsync(adopted, before), agent.Reports.OfDocument);
    });
}
