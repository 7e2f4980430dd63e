using Ha.Agent.Administration.Validation;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Tests.Merges;

/// <summary>
/// Submits a configuration that moves the virtual IP together with its service, and that may fail at any step. Then all
/// nodes must serve the old or the new definition, as the operation has reported.
/// </summary>
internal sealed class WholeChange(MergeCluster cluster, WholeChange.Flaw flaw)
{
    /// <summary>In place of a node's name: all have the flaw, and a fault may follow.</summary>
    public const string AllNodes = "all";

    private const string Line = "flawed";

    private CommandSnapshot? outcome;

    public enum Flaw
    {
        None,
        Generation,
        Validation,
        Reload,
        Address,
    }

    /// <param name="move">Its words are the flaw and the node that has it.</param>
    public void Run(PlanStep move, IEnumerable<PlanStep> faults)
    {
        var (agent, isDisturbed) = (cluster.HostOf(move).Agent!, move.Words[1] == AllNodes);
        var (old, next) = (agent.Editor.Current, Next(agent.Editor.Current));
        foreach (var host in cluster.Hosts.Where(host => isDisturbed || host.Name == move.Words[1]))
        {
            if (flaw == Flaw.Validation) host.Machine.Service.Invalid = Line;
            if (flaw == Flaw.Reload) host.Machine.Service.Unloadable = Line;
        }

        var answer = agent.Command(new()
        {
            Id = agent.NewId(), Kind = CommandKind.Configure, Actor = "anna",
            Document = ConfigurationText.Write(next), ExpectedVersion = $"{old.Version}",
        });
        Assert.Null(answer.Rejection);
        cluster.Note($"submitted {answer.OperationId} with the flaw {flaw}");
        Follow(agent, answer.OperationId!, old.Version);
        if (!isDisturbed && flaw == Flaw.None) WatchClosingPort(old.Resources[1].Parameters["address"]);
        cluster.Run(move.Wait);
        foreach (var fault in faults)
        {
            cluster.Inject(fault);
            cluster.Run(fault.Wait);
        }

        cluster.Heal();
        cluster.Converge();
        cluster.Run(100);

        var isNew = Verify(old, next);
        if (flaw is not (Flaw.None or Flaw.Address)) Assert.Equal(old.Version, Active.Version);
        if (!isDisturbed) Assert.Equal(flaw == Flaw.None, outcome?.Changed);
        if (outcome?.Changed is { } changed) Assert.True(changed == isNew, $"untrue: {outcome.Detail}");
        if (outcome?.State == CommandState.Succeeded) Assert.True(isNew && flaw == Flaw.None, "untrue success");
    }

    private ConfigurationDocument Active => cluster.Hosts[0].Agent!.Editor.Current;

    private ConfigurationDocument Next(ConfigurationDocument old)
    {
        var address = flaw == Flaw.Address ? SimulatedEngine.UnusableAddress : $"192.0.2.{100 + old.Version.Epoch}";
        var vip = old.Resources[1];
        return old with
        {
            Resources = old.Resources.SetItem(1, vip with { Parameters = vip.Parameters.SetItem("address", address) }),
            Services =
            [
                new()
                {
                    Id = "shop", Listen = [$"{address}:8000"], Servers = [new() { Address = "192.0.2.11:80" }],
                    Certificates = flaw == Flaw.Generation ? ["absent"] : [],
                    BackendLines = flaw is Flaw.Validation or Flaw.Reload ? [Line] : [],
                },
            ],
        };
    }

    // As `config set --wait` does, which also waits for the version to be on this node's disk.
    private void Follow(MergeAgent agent, string id, ConfigurationVersion before)
    {
        var (seen, stored) = (agent.Engine.Snapshot!.Operations.FirstOrDefault(other => other.Id == id),
            agent.Engine.Configurations.Written.Current!.Version);
        if (seen?.State == CommandState.Failed || (seen?.State == CommandState.Succeeded && stored > before))
            cluster.Note($"{(outcome = seen).State}, changed {seen.Changed}: {seen.Detail}");
        else agent.Later(TimeSpan.FromMilliseconds(50), () => Follow(agent, id, before));
    }

    private void WatchClosingPort(string address)
    {
        Assert.True(cluster.Hosts.TrueForAll(host => Listens(host, address))
            || !cluster.Hosts.Exists(host => ReportsFailedProbe(host, address)), "the closed port counts as a failure");
        if (outcome is null)
            cluster.Time.At(cluster.Time.Now + TimeSpan.FromMilliseconds(10), () => WatchClosingPort(address));
    }

    private static bool Listens(MergeHost host, string address) => host.Machine.Service.Files
        .GetValueOrDefault(MergeAgent.Layout.ServicesFile, "").Contains($"bind {address}:8000 ");

    private static bool ReportsFailedProbe(MergeHost host, string address)
    {
        var snapshot = host.Agent!.Engine.Snapshot!;
        var group = snapshot.Groups[0];
        ServiceProbe failed = new(host.Name, group.Id, group.ActiveOn.FirstOrDefault(), address, 8000, "refused")
        {
            IsGenerated = true,
        };
        return ProbeResults.OfService(snapshot with { ServiceProbes = [failed] }, group).Count > 0;
    }

    private bool Verify(ConfigurationDocument old, ConfigurationDocument next)
    {
        var isNew = ConfigurationDiff.Between(Active, next).IsEmpty;
        Assert.True(isNew || ConfigurationDiff.Between(Active, old).IsEmpty, "neither the old nor the new definition");
        var address = Active.Resources[1].Parameters["address"];
        Assert.All(cluster.Hosts, host => Assert.True(Listens(host, address), $"no listener on {address}"));
        for (var second = 0; second < 5 && !Held().SequenceEqual([address]); second++) cluster.Run(1000);
        Assert.True(Held().SequenceEqual(address == SimulatedEngine.UnusableAddress ? [] : [address]),
            $"{address} is not held once: {string.Join("; ", cluster.Hosts[0].Agent!.Engine.Snapshot!.Groups
                .Select(static group => $"{group.Id} {group.State} {group.Reason}"))}");
        Assert.All(cluster.Hosts, host => Assert.True(ReportsFailedProbe(host, address), "a failure would be hidden"));
        return isNew;

        List<string> Held() => [.. cluster.Hosts.SelectMany(static host => host.Agent!.Engine.Addresses)];
    }
}
