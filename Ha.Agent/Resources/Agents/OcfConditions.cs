using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Finds the condition behind a failed start of an OCF agent, where the node can check it directly. Exit codes do not
/// distinguish transient from permanent failures, so any other failure has an unknown cause.
/// </summary>
internal static class OcfConditions
{
    private const string Interfaces = "/proc/thread-self/net/dev";

    /// <summary>The device or interface that the parameters name and that does not exist.</summary>
    public static WaitCondition Missing(ResourceDefinition resource) => (resource.Provider, resource.Type) switch
    {
        ("heartbeat", "Filesystem") => MissingDevice(resource.Parameters.GetValueOrDefault("device", "").Trim()),
        ("heartbeat", "IPaddr2" or "IPaddr") => MissingInterface(resource.Parameters.GetValueOrDefault("nic", "")),
        _ => WaitCondition.None,
    };

    // Network shares (host:/path, //host/share) and labels cannot be checked.
    private static WaitCondition MissingDevice(string device) =>
        device.StartsWith('/') && !device.StartsWith("//", StringComparison.Ordinal) && !Path.Exists(device)
            ? WaitMessages.WaitForDevice(device) : WaitCondition.None;

    private static WaitCondition MissingInterface(string name)
    {
        name = name.Trim().Split(':')[0];
        if (name.Length == 0) return WaitCondition.None;
        try
        {
            var isThere = File.ReadLines(Interfaces)
                .Any(line => line.TrimStart().StartsWith(name + ":", StringComparison.Ordinal));
            return isThere ? WaitCondition.None : WaitMessages.WaitForInterface(name);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return WaitCondition.None;
        }
    }
}
