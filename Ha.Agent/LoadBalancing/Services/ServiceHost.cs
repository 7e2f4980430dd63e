using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.State;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>An HAProxy as it is installed on this node.</summary>
internal sealed record LocalHaproxy(
    HaproxySettings Settings, GeneratedLayout Layout, IReadOnlyList<string> Environment)
{
    /// <summary>Whether it may write to /run. One that runs as another user has its master socket elsewhere.</summary>
    public bool CanCreateTestSockets => Path.GetDirectoryName(Settings.Socket)
        is TestRequestLines.SocketDirectory or "/var/run" or $"{AgentPaths.DefaultRuntimeDirectory}/haproxy";
}

/// <summary>The boundary between the services and the rest of this node. All members are thread-safe.</summary>
internal sealed record ServiceHost
{
    public required string Node { get; init; }

    /// <summary>The health of the services in use.</summary>
    public required Func<ImmutableArray<ServiceHealth>> States { get; init; }

    /// <summary>The latest snapshot; null before the first.</summary>
    public Func<ClusterSnapshot?> Cluster { get; init; } = static () => null;

    /// <summary>This node's configurations; null if the given one always counts as active and stored.</summary>
    public Func<NodeConfigurations?> Configurations { get; init; } = static () => null;

    /// <summary>The status of this node's HAProxies. Blocks.</summary>
    public Func<ImmutableArray<HaproxyStatus>> Statuses { get; init; } = static () => [];

    /// <summary>The requests of each site in the last day; empty if they are unknown. Blocks.</summary>
    public Func<ImmutableArray<LoggedSite>, ImmutableArray<long>> CountRequests { get; init; } = static _ => [];

    public required BlobStore Blobs { get; init; }

    /// <summary>An HAProxy by its resource id; null while its files are unknown.</summary>
    public required Func<string, LocalHaproxy?> Haproxy { get; init; }

    public required Func<string, FileSetContent?> Committed { get; init; }

    /// <summary>Validates a version without installing it. Blocks.</summary>
    public required Func<FileSetContent, ImmutableArray<FileError>> Validate { get; init; }

    /// <summary>Checks the servers of a proposed service once; empty if that is not possible. Blocks.</summary>
    public required Func<LocalHaproxy, ServiceDefinition, RenderContext, ImmutableArray<HaproxyServer>> CheckServers
    {
        get;
        init;
    }

    /// <summary>The names for which a browser reuses its connection to a passthrough service. Blocks.</summary>
    public required Func<ServiceDefinition, IEnumerable<string>> Http2Names { get; init; }

    /// <summary>The mount point of SELinux's file system.</summary>
    public string SelinuxDirectory { get; init; } = "/sys/fs/selinux";

    /// <summary>Why the cluster cannot roll out changes; null if it can.</summary>
    public required Func<ChangeRejection?> Unavailable { get; init; }

    /// <summary>The rollout of the files that a configuration generates for a set.</summary>
    public required Func<string, ConfigurationVersion, Rollout> RolloutOf { get; init; }

    /// <summary>A rollout of any member; null if it is unknown.</summary>
    public required Func<string, Rollout?> FindRollout { get; init; }

    public required Func<FileChange, ChangeResult> Submit { get; init; }

    /// <summary>Has all members validate the services of a configuration that follows another. Blocks.</summary>
    public required Func<ConfigurationDocument, ConfigurationDocument, ImmutableArray<FileError>> Check { get; init; }

    /// <summary>An id that is unique in the cluster.</summary>
    public Func<string> NewId { get; init; } = static () => Guid.NewGuid().ToString("N");

    /// <summary>The TCP listeners of all processes.</summary>
    public required Func<IEnumerable<IPEndPoint>> Listeners { get; init; }

    public Func<IEnumerable<IPEndPoint>> UdpListeners { get; init; } = Linux.Sockets.Listeners.OnUdp;

    /// <summary>The addresses of this node, and those of the other nodes that it knows.</summary>
    public required Func<IEnumerable<IPAddress>> NodeAddresses { get; init; }

    /// <summary>Why an address cannot become a virtual IP, with the remedy; null if it can.</summary>
    public required Func<IPAddress, string?> CheckNewAddress { get; init; }
}
