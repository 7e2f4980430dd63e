using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.LocalInstall;

/// <summary>Tries a merged configuration in a dry run. Blocks.</summary>
internal sealed class MergeRehearsal(FileSets files, Func<ClusterSnapshot?> cluster)
{
    private static readonly TimeSpan SettleLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    // Until one side has released its virtual IPs, there is no standby.
    private bool IsSettled => !files.Overview.IsCatchingUp && (cluster()?.Groups ?? []).All(static group =>
        group.ActiveOn.Length <= 1 || group.Resources.All(static resource => resource.Vip is null));

    /// <summary>The evidence that a site gets worse. A dry run that cannot run must not block the merge.</summary>
    public string? FindWorse(ConfigurationDocument inUse, ConfigurationDocument merged)
    {
        var clock = Stopwatch.StartNew();
        while (!IsSettled && clock.Elapsed < SettleLimit) Thread.Sleep(PollInterval);
        return files.Check(inUse, merged, staged: null).FirstOrDefault(static one => one.IsRegression == true)?.Message;
    }
}
