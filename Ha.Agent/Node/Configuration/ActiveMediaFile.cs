using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Node.Configuration;

/// <summary>
/// Records the running agent's media and keys. A restart with files that share none of them would isolate this node,
/// and each side would declare the other dead.
/// </summary>
internal static class ActiveMediaFile
{
    private const string FileName = "heard-by";
    private const string UnknownPeer = "medium to a name that does not resolve";

    /// <summary>Called at startup. Without the record, the check is skipped.</summary>
    public static void Record(string runtimeDirectory, BootstrapConfiguration files)
    {
        var path = Path.Combine(runtimeDirectory, FileName);
        try
        {
            File.Delete(path);
            using var stream = PrivateFile.Create(path);
            using var writer = new StreamWriter(stream);
            foreach (var line in Media(files).Concat(files.Keys.All.Select(static key => key.Fingerprint)))
                writer.WriteLine(line);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Other writers to this directory report the error.
        }
    }

    /// <summary>Why these files would isolate this node, with the remedy; null if they would not.</summary>
    public static string? Refusal(string runtimeDirectory, BootstrapConfiguration files)
    {
        if (Read(Path.Combine(runtimeDirectory, FileName)) is not { Length: > 0 } noted) return null;
        if (!noted.Contains(files.Keys.Active.Fingerprint))
        {
            return $"authkeys signs with {files.Keys.Active}, which the other nodes may not have yet, so they would "
                + "declare this node unreachable; run `ha-agent key renew`, or add the key on every node before "
                + "signing with it";
        }

        var media = Media(files).ToList();
        if (media.Contains(UnknownPeer) || noted.Contains(UnknownPeer) || media.Exists(noted.Contains)) return null;
        return "ha.cf keeps none of the current heartbeat media, so the other nodes would declare this node "
            + "unreachable; add the new media on every node before removing the old ones";
    }

    private static string[] Read(string path) => FileErrors.OrDefault(() => File.ReadAllLines(path)) ?? [];

    private static IEnumerable<string> Media(BootstrapConfiguration files) => files.HaCf.Media.Select(
        static other => other switch
    {
        UnicastMedium unicast => $"medium to {unicast.Peer} port {unicast.Port}",
        BroadcastMedium broadcast => $"medium {broadcast} port {broadcast.Port}",
        SerialMedium serial => $"medium {serial} baud {serial.Baud}",
        NamedPeerMedium => UnknownPeer,
        _ => $"medium {other}",
    });
}
