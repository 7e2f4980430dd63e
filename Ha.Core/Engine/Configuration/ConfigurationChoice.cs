using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Masking;

namespace Ha.Core.Engine.Configuration;

/// <summary>The configuration that a member uses, as an input of the choice.</summary>
/// <param name="Serves">Whether a service runs there.</param>
/// <param name="ClientTraffic">How much it has served during the last partition.</param>
internal sealed record RunningContent(string Node, ConfigurationOffer Runs, bool Serves, long ClientTraffic);

/// <summary>
/// Chooses the configuration that all members use during a conflict, so that failures are still handled. No file
/// changes. The one that clients were using wins, then the newer version, then the coordinator's. A node that joins
/// with a wrong or empty file must not stop the services of another.
/// </summary>
internal static class ConfigurationChoice
{
    /// <param name="members">All members, the coordinator first.</param>
    public static RunningContent Choose(IReadOnlyCollection<RunningContent> members) => members
        .OrderByDescending(content => content.Serves)
        .ThenByDescending(content => content.ClientTraffic).ThenByDescending(content => content.Runs.Version)
        .First();

    public static bool IsSame(ConfigurationOffer one, ConfigurationOffer other) =>
        one.Version == other.Version && one.Hash == other.Hash;
}

/// <summary>Another member's configuration that a node uses temporarily. Its own stays unchanged on disk.</summary>
/// <param name="Text">Its text, for others that fetch it.</param>
internal sealed record BorrowedConfiguration(string From, ConfigurationOffer Offer, ReadOnlyMemory<byte> Text,
    ActiveConfiguration Own, string Difference)
{
    private const int MaxShown = 5;
    private const string Failback = "/options/failback";

    public static Message Describe(
        string node, ConfigurationDocument own, string from, ConfigurationDocument other, bool areFiles)
    {
        var changes = ConfigurationDiff.Between(own, other);
        var shown = changes.Take(MaxShown).Select(change => areFiles && change.Pointer == Failback
            ? ReplicationMessages.ReplicationValueDiffers(
                "auto_failback", node, OnOff(change.Old), from, OnOff(change.New))
            : ReplicationMessages.ReplicationValueDiffers(
                change.Pointer, node, Masked(change.Pointer, change.Old), from, Masked(change.Pointer, change.New)))
            .ToList();
        if (changes.Length > MaxShown)
            shown.Add(ReplicationMessages.ReplicationMoreDifferences(changes.Length - MaxShown));
        return areFiles
            ? ReplicationMessages.ReplicationFilesDiffer(node, from, shown)
            : ReplicationMessages.ReplicationVersionsDiffer(
                node, from, other.Version.ToString(), own.Version.ToString(), shown);
    }

    private static string? Masked(string pointer, string? json) =>
        json is null ? null : HiddenSecrets.HideAll(pointer, json, ScriptIds.None);

    // As written in ha.cf.
    private static string OnOff(string? value) => value == "false" ? "off" : "on";
}
