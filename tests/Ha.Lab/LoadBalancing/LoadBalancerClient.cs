using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.LoadBalancing;

/// <summary>Reads and changes files, services and certificates through a node's control socket.</summary>
internal sealed class LoadBalancerClient(LabNode node)
{
    internal const string HaproxySet = "haproxy";
    internal const string HaproxyFile = "/etc/haproxy/haproxy.cfg";

    internal static readonly TimeSpan Timeout = TimeSpan.FromSeconds(90);

    private static readonly TimeSpan RolloutPollInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    internal IReadOnlyList<ServiceStatus> Services =>
        Send(new ServiceRequest { Action = ServiceAction.List })?.Services ?? [];

    internal IReadOnlyList<FileSetVersion> History =>
        Send(new FileRequest { Action = FileAction.History, Set = HaproxySet })?.Files?.History ?? [];

    /// <summary>A file set; null while the agent does not respond.</summary>
    internal FileSet? Set(string name = HaproxySet) =>
        Send(new FileRequest { Action = FileAction.List })?.Files?.Sets.FirstOrDefault(set => set.Name == name);

    internal ManagedCertificate? Certificate(string name) =>
        Send(new CertificateRequestMessage { Action = CertificateAction.List })?.Certificates
            ?.FirstOrDefault(certificate => certificate.Name == name);

    /// <summary>The current state of a rollout; null if the node does not report it.</summary>
    internal Rollout? Find(Rollout rollout) =>
        Send(new FileRequest { Action = FileAction.Rollout, RolloutId = rollout.Id })?.Rollout;

    internal Rollout Start(FileRequest request) => Submit(() => Send(request));

    internal Rollout Start(CertificateRequestMessage request) => Submit(() => Send(request));

    /// <summary>Waits for the end of a rollout, whatever its outcome.</summary>
    internal Rollout WaitForEnd(Rollout rollout) =>
        LabClock.Holds(() => (rollout = Find(rollout) ?? rollout).State != RolloutState.Running,
            Timeout, RolloutPollInterval)
            ? rollout : throw new TimeoutException($"the rollout did not end: {Describe(rollout)}");

    /// <summary>Waits for the end of a rollout, which must succeed.</summary>
    internal Rollout Complete(Rollout rollout)
    {
        var ended = WaitForEnd(rollout);
        return ended.State == RolloutState.Succeeded
            ? ended : throw new InvalidOperationException($"the rollout failed: {Describe(ended)}");
    }

    internal void Put(ServiceDefinition service, bool? force = null) =>
        Complete(Submit(() => Send(new ServiceRequest { Action = ServiceAction.Put, Service = service }, force)));

    internal void AddCertificate(string name, CertificateSettings settings) => Complete(
        Start(new CertificateRequestMessage { Action = CertificateAction.Add, Name = name, Settings = settings }));

    /// <summary>Waits until a certificate is issued.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="replaced">The fingerprint that it must no longer have.</param>
    /// <returns>Its fingerprint in upper case.</returns>
    internal string WaitUntilIssued(string name, string? replaced = null)
    {
        ManagedCertificate? last = null;
        return LabClock.Holds(() => (last = Certificate(name)) is { State: CertificateState.Valid, IsOrdering: false }
            && !last.Fingerprint.Equals(replaced, StringComparison.OrdinalIgnoreCase), Timeout, PollInterval)
            ? last!.Fingerprint.ToUpperInvariant()
            : throw new TimeoutException($"{node.Name}: the certificate {name} was not issued: {last}");
    }

    /// <summary>Renews a certificate and returns its new fingerprint.</summary>
    internal string Renew(string name)
    {
        var before = WaitUntilIssued(name);
        Complete(Start(new CertificateRequestMessage { Action = CertificateAction.Renew, Name = name }));
        return WaitUntilIssued(name, before);
    }

    /// <summary>Waits until that many nodes run HAProxy and have the committed version of its files.</summary>
    internal void WaitUntilCurrent(int nodes = 2)
    {
        bool IsCurrent() => ControlClient.Snapshot(node) is { Transition: null } cluster
            && cluster.Groups.All(static group => group.State == GroupState.Active)
            && cluster.Groups.Any(group => group.ActiveOn.Length == nodes)
            && Set() is { Rollout: null or { State: not RolloutState.Running } } set
            && set.Nodes.Count(static member => member.State == FileSetState.Current) == nodes;
        if (!LabClock.Holds(IsCurrent, Timeout, PollInterval))
            throw new TimeoutException($"HAProxy is not running with current files on {nodes} nodes: {Describe()}");
    }

    /// <summary>The state of HAProxy's file set, for the message of a failed test.</summary>
    internal string Describe() => Set() is { } set
        ? $"{node.Name} reports version {set.Version} with {set.Files.Length} files; " + string.Concat(set.Nodes.Select(
            static member => $"{member.Node}: {member.State} {member.Version} {member.Problem}"
                + $"{string.Join(' ', member.Drifted)}; ")) + $"last rollout: {Describe(set.Rollout)}"
        : $"{node.Name} reports no file set";

    internal static string Describe(Rollout? rollout) => rollout is null ? "none"
        : JsonSerializer.Serialize(rollout, HaJson.Default.Rollout);

    private Rollout Submit(Func<ControlReply?> send)
    {
        ControlReply? reply = null;
        LabClock.Holds(
            () => (reply = send())?.Rejection?.Kind != ChangeRejectionKind.Unavailable, Timeout, PollInterval);
        return reply?.Rollout ?? throw new InvalidOperationException($"{node.Name} did not accept the change: "
            + (reply is null ? "no response" : JsonSerializer.Serialize(reply, HaJson.Default.ControlReply)));
    }

    private ControlReply? Send(FileRequest request) =>
        ControlClient.Request(node, new() { Id = 1, Method = ControlMethod.Files, Files = request });

    private ControlReply? Send(ServiceRequest request, bool? force = null) => ControlClient.Request(node,
        new() { Id = 1, Method = ControlMethod.Services, Services = request, Confirmation = new(), Force = force });

    private ControlReply? Send(CertificateRequestMessage request) =>
        ControlClient.Request(node, new() { Id = 1, Method = ControlMethod.Certificates, Certificates = request });
}
