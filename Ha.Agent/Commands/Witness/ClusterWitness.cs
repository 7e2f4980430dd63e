using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Agent.Safety.Arbiter;
using Ha.Agent.Safety.Witness;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands.Witness;

/// <summary><c>witness add</c> and <c>witness remove</c> on a node.</summary>
internal sealed class ClusterWitness(AgentPaths paths, string reason)
{
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(1);

    /// <summary>Changes nothing until both nodes reach the witness: without it, the pair could not fail over.</summary>
    public int Add(string host, TimeSpan limit)
    {
        if (WitnessSetup.ParseAddress(host) is null)
            throw Symbols.UsageError($"'{host}' is neither an IP address nor a host name, with an optional :PORT");
        var cluster = RequirePair();
        if (Present().Fencing?.Arbiter is not null)
            throw Refusal("this cluster uses etcd as its arbiter; remove fencing.arbiter with 'ha-agent config edit'");
        var key = RandomNumberGenerator.GetBytes(WitnessSetup.KeyLength);
        var witness = new ConfiguredWitness { Address = host, SharedKey = Convert.ToHexStringLower(key) };
        Console.Out.WriteLine($"Install the package on {host}, and run this line there as root:\n\n"
            + $"    {WitnessSetup.JoinCommand(cluster.Nodes.Select(static node => node.Name), key)}\n\n"
            + $"Waiting up to {ValueText.Duration(limit)} for the witness. Ctrl+C changes nothing.");
        AwaitResponse(cluster, witness, limit);

        RequirePair();
        var present = Present();
        var code = Submit(WitnessSetup.With(present, witness with { Lease = present.Fencing?.Witness?.Lease }));
        if (code != ExitCode.Done) return code;
        Console.Out.WriteLine($"{host} is the witness. In a network partition, only one node serves.");
        if (present.Options?.EarlyTakeover is not null)
            Console.Out.WriteLine("Early takeover now needs the witness's vote; see 'ha-agent status --verbose'.");
        if (present.Options?.StallTolerance is not null)
            Console.Out.WriteLine("The stall tolerance does not apply while there is a witness.");
        AdviseRemoval(present.Fencing?.Witness);
        return ExitCode.Done;
    }

    /// <summary>Uses a witness that has its key in advance; false if the cluster already uses it.</summary>
    /// <exception cref="CommandException">A node does not reach it yet.</exception>
    public bool Ensure(string host, byte[] key)
    {
        var present = Present();
        if (present.Fencing?.Witness?.Address == host) return false;
        if (present.Fencing is { Witness: not null } or { Arbiter: not null })
            throw new SetupException("the cluster has another witness or arbiter; see 'ha-agent witness list'");

        var witness = new ConfiguredWitness { Address = host, SharedKey = Convert.ToHexStringLower(key) };
        AwaitResponse(RequirePair(), witness, TimeSpan.Zero);
        return Submit(WitnessSetup.With(present, witness)) == ExitCode.Done ? true : throw Refusal("the change failed");
    }

    public int Remove(bool force)
    {
        var present = Present();
        if (present.Fencing?.Witness is not { } witness)
        {
            Console.Out.WriteLine("Nothing was changed: the cluster has no witness");
            return ExitCode.Done;
        }

        var code = Submit(WitnessSetup.With(present, null), force);
        if (code == ExitCode.Done) AdviseRemoval(witness);
        return code;
    }

    private static void AdviseRemoval(ConfiguredWitness? former)
    {
        if (former is null) return;
        var cluster = new WitnessCode(WitnessSetup.CodeOf(Convert.FromHexString(former.SharedKey))).Cluster;
        Console.Out.WriteLine(
            $"To delete the unused key, run on {former.Address}: ha-agent witness remove {WitnessHost.IdOf(cluster)}");
    }

    private static NodeSnapshot? Absent(ClusterSnapshot cluster) =>
        cluster.Nodes.FirstOrDefault(static node => node.State != NodeState.Online);

    private static CommandException Refusal(string why) => new(why, ExitCode.Refused);

    // Nodes that use different arbiters could both get a grant.
    private ClusterSnapshot RequirePair()
    {
        var cluster = ControlClient.ReadSnapshot(paths);
        if (cluster.Nodes.Length != 2)
            throw Refusal($"a witness needs two nodes, and this cluster has {cluster.Nodes.Length}");
        if (cluster.Nodes.FirstOrDefault(static node => node.Product is NodeProduct.Heartbeat or NodeProduct.Keepalived)
            is { } foreign) throw Refusal($"{foreign.Name} does not run HaAppliance; finish the migration first");
        return Absent(cluster) is not { } absent ? cluster
            : throw Refusal($"{absent.Name} is not online; both nodes must start to use the witness together");
    }

    private void AwaitResponse(ClusterSnapshot cluster, ConfiguredWitness witness, TimeSpan limit)
    {
        var document = WitnessSetup.With(Present(), witness);
        var safety = DocumentCompiler.Compile(document, [.. cluster.Nodes.Select(static node => node.Name)]).Safety;
        var check = new ArbiterCheck(new(cluster.Node, "", []), ArbiterProgram.Own);
        var (clock, reported) = (Stopwatch.StartNew(), "");
        while (true)
        {
            var problem = check.Check(safety, null).FirstOrDefault()?.Problem;
            if (problem is null)
            {
                problem = ProblemOfPeer(document);
                if (problem is null) return;
                if (problem != reported) Console.Error.WriteLine($"ha-agent: still waiting: {reported = problem}");
            }

            if (clock.Elapsed >= limit) throw new CommandException($"nothing was changed: {problem}", ExitCode.Failed);
            Thread.Sleep(ProbeInterval);
        }
    }

    private string? ProblemOfPeer(ConfigurationDocument document)
    {
        string? silence = null;
        return new OtherNodes(why => silence = why).CollectFindings(paths, document)
            .Where(static found => found.Finding.Pointer.StartsWith(WitnessSetup.Field, StringComparison.Ordinal))
            .Select(static found => $"{found.Node}: {found.Finding.Problem}").FirstOrDefault() ?? silence;
    }

    private ConfigurationDocument Present() => ConfigurationText.Read(ConfigurationCommands.PresentForChange(paths));

    private int Submit(ConfigurationDocument document, bool force = false) => ConfigurationCommands.Submit(
        paths, ConfigurationText.Write(document), $"{document.Version}", reason, force, ChangeTimeout);
}
