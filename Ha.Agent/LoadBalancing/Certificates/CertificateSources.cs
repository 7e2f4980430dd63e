using Ha.Agent.Linux.Programs;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>What managed certificates need from the rest of the agent. Every function is thread-safe.</summary>
internal sealed record CertificateSources
{
    public required string Node { get; init; }

    public required string RuntimeDirectory { get; init; }

    public required BlobStore Blobs { get; init; }

    /// <summary>The committed set of the first HAProxy, the same instance until it changes; null without one.</summary>
    public required Func<FileSetContent?> Committed { get; init; }

    /// <summary>Where the generated files of an HAProxy are; null while that is unknown.</summary>
    public required Func<string, GeneratedLayout?> LayoutOf { get; init; }

    public required Func<FileChange, ChangeResult> Submit { get; init; }

    public required Func<string, Rollout?> Find { get; init; }

    /// <summary>Whether this node leads the rollouts, and therefore orders the certificates.</summary>
    public required Func<bool> IsLeader { get; init; }

    /// <summary>Whether this node is the coordinator, even if it may not change files at the moment.</summary>
    public required Func<bool> IsCoordinator { get; init; }

    public required Func<IEnumerable<ServiceDefinition>> Services { get; init; }

    /// <summary>The versions of services that an operator may still choose in a conflict.</summary>
    public required Func<IEnumerable<ServiceDefinition>> UnusedServices { get; init; }

    public required Action<string> Warn { get; init; }

    /// <summary>Lets the next agent end a lego that a crash left running.</summary>
    public RunningScripts? Scripts { get; init; }

    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Where lego may be. An administrator's own build takes precedence over the package.</summary>
    public IReadOnlyList<string> LegoPaths { get; init; } = ["/usr/local/bin/lego", "/usr/bin/lego"];

    /// <summary>The executable that <see cref="AcmeHooks"/> are links to.</summary>
    public string AgentProgram { get; init; } = Environment.ProcessPath!;

    public string? FindLego() => LegoPaths.FirstOrDefault(File.Exists);
}
