using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Tests.Rollouts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Merges;

/// <summary>The key of a deleted certificate, with the real engine and rollouts in virtual time.</summary>
public sealed class DeletedCertificateTests : IClassFixture<IssuedCertificates>
{
    private static readonly string Pem = MergeAgent.Layout.Certificate("shop");

    private readonly MergeCluster cluster;
    private readonly string key, served;

    public DeletedCertificateTests(IssuedCertificates certificates)
    {
        cluster = new(size: 2, seed: 1, certificates);
        cluster.Heal();
        cluster.Converge();
        key = cluster.Hosts[0].Machine.AddBlob(certificates.Files[^1]);
        Submit(new()
        {
            Path = Pem, Hash = key, Size = certificates.Files[^1].Length, Origin = FileOrigin.Certificates,
            IsSecret = true,
        });
        Change(ServiceAction.Add);
        served = $"{Agent.Editor.Current.Version}";
        Change(ServiceAction.Remove);
    }

    private MergeAgent Agent => cluster.Hosts[0].Agent!;

    [Fact]
    public void Key_IsErasedOnAllNodes_AndAForcedRollbackFails()
    {
        Assert.All(cluster.Hosts, host => Assert.True(host.Machine.HasBlob(key)));

        Submit(null);

        Assert.All(cluster.Hosts, host => Assert.False(host.Machine.HasBlob(key) || host.Machine.Exists(Pem)));
        Assert.Equal(CommandState.Failed, RollBack());
    }

    [Fact]
    public void WhileANodeIsAbsent_NoRollbackServesTheKey_AndItsReturnErasesIt()
    {
        cluster.Hosts[1].Machine.PowerOff();
        cluster.Run(10_000);
        Submit(null);

        Assert.Equal(CommandState.Failed, RollBack());
        Assert.False(cluster.Hosts[0].Machine.Exists(Pem));

        cluster.Heal();
        cluster.Converge();
        cluster.Run(10_000);
        Assert.All(cluster.Hosts, host => Assert.False(host.Machine.HasBlob(key) || host.Machine.Exists(Pem)));
    }

    [Fact]
    public void KeyThatAnApplyHasPruned_StaysForItsUndo()
    {
        Submit(null, partOf: "apply");

        Assert.All(cluster.Hosts, host => Assert.True(host.Machine.HasBlob(key) && !host.Machine.Exists(Pem)));
    }

    [Fact]
    public void Rollback_WorksWhileTheCertificateExists() => Assert.Equal(CommandState.Succeeded, RollBack());

    private CommandState RollBack()
    {
        var id = Agent.Command(new()
        {
            Id = Agent.NewId(), Kind = CommandKind.RollBack, Actor = "anna", ToVersion = served, Force = true,
        }).OperationId;
        cluster.Run(20_000);
        return Agent.Engine.Snapshot!.Operations.Single(operation => operation.Id == id).State;
    }

    private void Submit(ManagedFile? file, string? partOf = null)
    {
        var id = Agent.Submit(new FileChange(FakeService.Set, "anna", "", [new(Pem, file)]) { PartOf = partOf })!;
        cluster.Run(5000);
        Assert.Equal(RolloutState.Succeeded, Agent.StateOf(id));
    }

    private void Change(ServiceAction action)
    {
        ServiceRequest request = new()
        {
            Action = action, Id = "shop",
            Service = new()
            {
                Id = "shop", Listen = [$"{MergeCluster.Vip}:443"], Servers = [new() { Address = "192.0.2.11:80" }],
                Certificates = ["shop"],
            },
        };
        Agent.Edit(() => Agent.Services.RespondAsync(new(ControlMethod.Services) { Services = request }, "anna"));
        cluster.Converge();
        Assert.Equal(action == ServiceAction.Add, Agent.Editor.Current.Services.Any());
    }
}
