using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.Routed;
using Ha.Tests;

namespace Ha.Agent.Tests.Cloud;

/// <summary>The drivers' process against moto, in a network from which nothing else can be reached.</summary>
[Trait(Category.Name, Category.Extended)]
public sealed class AwsDriverTests : IDisposable
{
    private readonly Laboratory lab = new(new Dictionary<string, string>());

    [Fact]
    public void BothDrivers_MoveTheAddress_WithSignedRequestsAndTheManualsPolicy()
    {
        using var moto = new Moto(lab.Gateway, Moto.ManualPolicy);
        var routes = $"driver=aws-route\nroute_tables={moto.RouteTables}\n";
        AssertMoves(moto, $"{routes}address=192.0.2.1\nmetadata_endpoint={moto.Url}\n", moto.Instance);
        moto.VerifySignatures();

        AssertMoves(moto, $"driver=aws-eip\naddress={RoutedPair.Address}\n{moto.Key}", moto.Instance);
        AssertMoves(moto, $"{routes}address=192.0.2.2\n{moto.Key}", moto.Interface);
        AssertMoves(moto, $"{routes}address={RoutedPair.Address6}\n{moto.Key}", moto.Instance);
        var wrongKey = $"driver=aws-eip\naddress={RoutedPair.Address}\n{moto.Key}secret_access_key=wrong\n";
        Assert.Equal(1, Run(moto, "read", wrongKey, moto.Instance(0)).ExitCode);
    }

    [Fact]
    public void Verification_FailsWithoutThePermissionToAssign()
    {
        using var moto = new Moto(lab.Gateway, """
            {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "ec2:Describe*", "Resource": "*"}]}
            """);
        moto.VerifySignatures();

        foreach (var driver in (string[])["driver=aws-eip", $"driver=aws-route\nroute_tables={moto.RouteTables}"])
        {
            var settings = $"{driver}\naddress={RoutedPair.Address}\n{moto.Key}";
            Assert.Equal(0, Run(moto, "read", settings, moto.Instance(0)).ExitCode);
            Assert.Equal(1, Run(moto, "read", settings + "verify=true\n", moto.Instance(0)).ExitCode);
        }
    }

    [Fact]
    public void Verification_FailsOnANodeWhoseOwnElasticIpWouldBeDisplaced()
    {
        using var moto = new Moto(lab.Gateway, Moto.ManualPolicy);
        Run(moto, "assign", $"driver=aws-eip\naddress={Moto.OtherAddress}\n{moto.Key}", moto.Instance(0));
        var settings = $"driver=aws-eip\naddress={RoutedPair.Address}\n{moto.Key}verify=true\n";

        Assert.Contains(
            Moto.OtherAddress, Run(moto, "read", settings, moto.Instance(0)).Error, StringComparison.Ordinal);
        Assert.Equal(0, Run(moto, "read", settings, moto.Instance(1)).ExitCode);
    }

    public void Dispose() => lab.Dispose();

    private void AssertMoves(Moto moto, string settings, Func<int, string> idOf)
    {
        // moto ignores DryRun for routes, and would change them.
        var (holder, verify) = ("", settings.Contains("aws-eip", StringComparison.Ordinal) ? "verify=true\n" : "");
        foreach (var node in (string[])[idOf(0), idOf(1), idOf(0)])
        {
            Assert.Equal(new(0, holder + "\n", ""), Run(moto, "read", settings + verify, node));
            Assert.Equal(new(0, holder + "\n", ""), Run(moto, "read", settings, node));
            Assert.Equal(new(0, "", ""), Run(moto, "assign", settings, node));
            holder = node;
        }
    }

    private CommandResult Run(Moto moto, string action, string settings, string instance) => Command.Try(
        ["ip", "netns", "exec", lab.Client.Namespace, AgentProgram.Path, "cloud-driver", action],
        $"{settings}endpoint={moto.Url}\nregion={Moto.Region}\ninstance={instance}\n");
}
