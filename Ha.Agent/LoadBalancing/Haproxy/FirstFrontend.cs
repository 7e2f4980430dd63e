using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Distinguishes a new node from one that has lost its frontends. Only the second has a problem: after setup, adding a
/// service is the next step.
/// </summary>
internal sealed class FirstFrontend(string stateDirectory)
{
    private readonly string file = Path.Combine(stateDirectory, AgentPaths.NewClusterFile);
    private bool? isAwaited;

    /// <summary>Called by setup, before the agent starts.</summary>
    public void Await() => File.WriteAllBytes(file, []);

    /// <summary>The findings of this node's HAProxies.</summary>
    public IEnumerable<ServiceFinding> FindProblems(ImmutableArray<HaproxyStatus> haproxies)
    {
        isAwaited ??= File.Exists(file);
        if (isAwaited == true && haproxies.Any(static haproxy => !haproxy.Frontends.IsEmpty))
        {
            isAwaited = false;
            FileErrors.Ignore(() => File.Delete(file));
        }

        return haproxies.SelectMany(HaproxyFindings.Of)
            .Where(finding => isAwaited == false || finding.Kind != ServiceFinding.NoFrontend);
    }
}
