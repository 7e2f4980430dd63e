using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands.Witness;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;
using Ha.Agent.Safety.Witness;
using Ha.Core.Configuration;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// <c>setup --secret-file</c>: one command for all hosts, in any order and repeatedly. Only the node that is listed
/// first creates the cluster, so new hosts that cannot reach each other never create two.
/// </summary>
internal sealed class UnattendedSetup(AgentPaths paths, NodeFiles files)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1), LockLimit = TimeSpan.FromMinutes(15);

    public int Run(SetupRequest request)
    {
        var output = Console.Out;
        if (request.Json) Console.SetOut(Console.Error);
        var result = SetUp(request);
        output.WriteLine(request.Json ? JsonSerializer.Serialize(result, SetupJson.Default.SetupResult)
            : !result.Complete ? $"{PendingSetup.Unit} continues the setup for a day. It waits for {result.WaitingFor}."
            : result.Changed ? $"{result.Host} is a {result.Role} of {result.Cluster}."
            : $"Nothing was changed: {result.Host} is already a {result.Role} of {result.Cluster}.");
        return result.Complete || request.Timeout is null ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>Runs in the unit. It yields between steps, so that a repeated command can take over.</summary>
    public int Resume()
    {
        for (string? reported = null; ; Thread.Sleep(Pause))
        {
            using var turn = Lock(PendingSetup.Lifetime);
            if (PendingSetup.Read(paths) is not { } pending) return ExitCode.Done;

            var isExpired = DateTimeOffset.UtcNow >= pending.Until;
            var missing = isExpired ? reported ?? "the other hosts"
                : Report(new SetupProgress(paths, files, pending).Step(), ref reported);
            if (missing is not null && !isExpired) continue;

            PendingSetup.Delete(paths);
            return missing is null ? ExitCode.Done
                : throw new SetupException($"the setup has expired while it waited for {missing}; run it again");
        }
    }

    private static string NameOf(string host) => host.Split('=')[0].Trim().ToLowerInvariant();

    private static string AddressOf(string host) => host.Split('=')[^1].Split(',')[0].Trim();

    private static string? Report(string? missing, ref string? reported)
    {
        if (missing is not null && missing != reported) Console.Out.WriteLine($"Waiting for {reported = missing}");
        return missing;
    }

    private SetupResult SetUp(SetupRequest request)
    {
        var nodes = request.Peers.Select(NameOf).ToList();
        if (nodes.Count < 2 || nodes.Distinct().Count() < nodes.Count)
            throw Symbols.UsageError("with --secret-file, --peer must name each node once, including this one");
        var witness = request.Witness is null ? null : AddressOf(request.Witness);
        if (witness is not null && (WitnessSetup.ParseAddress(witness) is null || nodes.Count != 2
            || nodes.Contains(NameOf(request.Witness!)) || request.Peers.Select(AddressOf).Contains(witness)))
            throw Symbols.UsageError("--witness takes the address of a third machine, and needs exactly two nodes");

        // The witness distinguishes clusters by their keys, so two of them must not derive the same.
        var members = string.Join('+', nodes.Order(StringComparer.Ordinal));
        var secret = SetupSecret.Read(request.SecretFile!, $"{request.Name} {members} {request.Addresses[0]}");
        var result = new SetupResult(Changed: false, request.Name ?? members, files.Node, "node", WaitingFor: null);
        if (!nodes.Contains(files.Node)) return SetUpWitness(request, secret, result);

        using var turn = Lock(LockLimit);
        var others = request with { Peers = request.Peers.RemoveAll(peer => NameOf(peer) == files.Node) };
        var pending = new PendingSetup(secret, [.. others.Peers.Select(AddressOf)], witness, request.Port,
            request.KeepFiles, DateTimeOffset.UtcNow + PendingSetup.Lifetime);
        if (!files.Existing.IsEmpty)
        {
            RequireSameCluster(request, nodes);
        }
        else if (nodes[0] == files.Node && !pending.Peers.Any(IsSetUp))
        {
            new FirstServer(paths, files).Create(others);
            result = result with { Changed = true };
        }

        return Complete(pending, request.Timeout ?? TimeSpan.Zero, result);

        // A first node that has been reinstalled must join the others. If it has the API's port in use, they may too.
        bool IsSetUp(string peer) => JoinRequest.Listens(peer, request.Ports.Api, request.Port)
            && HostInspection.FindTakenPort(request.Ports, []) is null;
    }

    private SetupResult Complete(PendingSetup pending, TimeSpan timeout, SetupResult result)
    {
        var (progress, clock) = (new SetupProgress(paths, files, pending), Stopwatch.StartNew());
        string? missing, reported = null;
        while ((missing = Report(progress.Step(), ref reported)) is not null && clock.Elapsed < timeout)
            Thread.Sleep(Pause);

        var isNewWait = missing is not null && PendingSetup.Read(paths) is null;
        if (missing is null) PendingSetup.Delete(paths);
        else if (paths == AgentPaths.Default with { Node = paths.Node } && HostServices.Exists(PendingSetup.Unit))
            pending.ContinueInBackground(paths);
        else throw new SetupException($"the setup has timed out while it waited for {missing}; run it again");
        return result with { Changed = result.Changed || progress.HasChanged || isNewWait, WaitingFor = missing };
    }

    private SetupResult SetUpWitness(SetupRequest request, SetupSecret secret, SetupResult result)
    {
        if (request.Witness is not { } witness || (NameOf(witness) != files.Node && !IsOwn(AddressOf(witness))))
        {
            throw Symbols.UsageError($"this host is called {files.Node}, which neither --peer nor --witness names; "
                + "use the names that `uname -n` prints");
        }

        var host = new WitnessHost(WitnessDirectory.DefaultPath);
        var served = host.List().Count;
        host.Join(paths, result.Cluster, $"{WitnessSetup.CodeOf(secret.WitnessKey())}");
        return result with { Changed = host.List().Count > served, Role = "witness" };

        static bool IsOwn(string text) => WitnessSetup.ParseAddress(text)!.Host is var name
            && (IPAddress.TryParse(name, out var address) ? address : HostNetwork.Resolve(name)) is { } known
            && HostNetwork.IsOwn(known);
    }

    private void RequireSameCluster(SetupRequest request, List<string> nodes)
    {
        var present = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node).Configuration
            ?? throw new SetupException("this node's configuration has errors; see `ha-agent check-config`");
        var (name, known) = (present.HaCf.ClusterName, present.HaCf.Nodes);
        if (nodes.Except(known).Any() || (request.Name ?? name) != name)
        {
            throw new SetupException($"nothing was changed: {files.Node} belongs to the cluster {name} with the nodes "
                + $"{string.Join(", ", known)}. Setup renames no cluster, and `ha-agent node add` adds a node");
        }

        var document = ConfigurationFiles.Read(paths.StateDirectory, present, TimeProvider.System).History.Current;
        foreach (var address in request.Addresses.Select(static text => text.Split('/')[0])
            .Except(new ServiceTopology(document?.Document ?? new()).VirtualIps.Keys))
        {
            Console.Error.WriteLine($"ha-agent: warning: {address} is no virtual IP of this cluster. Setup changes no "
                + "existing configuration; `ha-agent apply` does");
        }
    }

    private FileStream Lock(TimeSpan limit)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.OpenOrCreate, Access = FileAccess.Write, Share = FileShare.None,
            UnixCreateMode = PrivateFile.Mode,
        };
        for (var clock = Stopwatch.StartNew(); ; Thread.Sleep(Pause / 10))
        {
            try
            {
                return new($"{Path.TrimEndingDirectorySeparator(paths.RuntimeDirectory)}-setup.lock", options);
            }
            catch (IOException held) when (held.HResult == Errno.TryAgain && clock.Elapsed < limit)
            {
                // Another setup is in the middle of a step.
            }
        }
    }
}
