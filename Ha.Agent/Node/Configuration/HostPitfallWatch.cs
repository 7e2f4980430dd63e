using Ha.Agent.Linux.Systemd;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Configuration;

/// <summary>
/// Looks for <see cref="HostPitfalls"/> every few seconds: a package may enable a unit at any time, and an operator may
/// have taken the advice.
/// </summary>
internal sealed class HostPitfallWatch : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    private readonly Func<ActiveConfiguration> configuration;
    private readonly Action<string, Message> warn;
    private readonly Action<string, Message> cleared;
    private readonly Timer timer;
    private volatile ConfigurationFinding[] known = [];

    /// <summary>Runs the first check immediately.</summary>
    /// <param name="warn">Takes the subject and the warning, once for each that is new.</param>
    /// <param name="cleared">Takes the subject and a message when a warning no longer applies.</param>
    public HostPitfallWatch(
        Func<ActiveConfiguration> configuration, Action<string, Message> warn, Action<string, Message> cleared)
    {
        this.cleared = cleared;
        this.configuration = configuration;
        this.warn = warn;
        timer = new Timer(static watch => ((HostPitfallWatch)watch!).Check(), this, TimeSpan.Zero, Pause);
    }

    public IEnumerable<string> Warnings => known.Select(static finding => finding.ToString());

    public void Dispose() => timer.Dispose();

    private void Check()
    {
        var before = known;
        ConfigurationFinding[] found = [.. new HostPitfalls().Find(configuration())];
        known = found;
        foreach (var one in found.Except(before)) warn(one.Directive, HostNoticeMessages.HostFinding(one.ToString()));
        foreach (var one in before.ExceptBy(found.Select(static now => now.Directive), static now => now.Directive))
        {
            cleared(one.Directive, UnitName.IsService(one.Directive)
                ? HostNoticeMessages.HostUnitDisabled(one.Directive)
                : HostNoticeMessages.HostFindingCleared(one.Directive));
        }
    }
}
