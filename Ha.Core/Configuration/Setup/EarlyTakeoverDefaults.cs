namespace Ha.Core.Configuration.Setup;

/// <summary>The options that setup and <c>ha-agent early-takeover</c> write (docs/concepts/virtual-ips.md).</summary>
public static class EarlyTakeoverDefaults
{
    public static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(300);
    public static readonly TimeSpan FastDelay = TimeSpan.FromMilliseconds(10);

    private static readonly TimeSpan StallTolerance = TimeSpan.FromSeconds(10);

    public static ConfigurationDocument Enable(ConfigurationDocument document, TimeSpan delay) => document with
    {
        Options = (document.Options ?? new()) with
        {
            EarlyTakeover = delay, StallTolerance = document.Options?.StallTolerance ?? StallTolerance,
        },
    };

    public static ConfigurationDocument Disable(ConfigurationDocument document) => document with
    {
        Options = document.Options is { } options ? options with { EarlyTakeover = null, StallTolerance = null } : null,
    };
}
