using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Configuration;

/// <summary>
/// Checks every few seconds which services of the cluster this host starts at boot (<see cref="BootUnits"/>): a package
/// installation or upgrade may enable one at any time, and an operator may have taken the advice.
/// </summary>
internal sealed class BootUnitWatch : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    private readonly Func<ActiveConfiguration> configuration;
    private readonly Action<string, Message> warn;
    private readonly Action<string, Message> cleared;
    private readonly Timer timer;
    private volatile ConfigurationFinding[] known = [];

    /// <summary>Runs the first check immediately.</summary>
    /// <param name="warn">Takes the unit and the warning, once for each that is new.</param>
    /// <param name="cleared">Takes the unit and a message when one is no longer started at boot.</param>
    public BootUnitWatch(
        Func<ActiveConfiguration> configuration, Action<string, Message> warn, Action<string, Message> cleared)
    {
        this.cleared = cleared;
        this.configuration = configuration;
        this.warn = warn;
        timer = new Timer(static watch => ((BootUnitWatch)watch!).Check(), this, TimeSpan.Zero, Pause);
    }

    public IEnumerable<string> Warnings => known.Select(static finding => finding.ToString());

    public void Dispose() => timer.Dispose();

    private void Check()
    {
        var before = known;
        ConfigurationFinding[] found = [.. BootUnits.Findings(configuration())];
        known = found;
        foreach (var one in found.Except(before)) warn(one.Directive, HostNoticeMessages.HostFinding(one.ToString()));
        foreach (var one in before.ExceptBy(found.Select(static now => now.Directive), static now => now.Directive))
            cleared(one.Directive, HostNoticeMessages.HostUnitDisabled(one.Directive));
    }
}
