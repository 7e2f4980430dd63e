using Ha.Agent.Linux.Hosting;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.State;

/// <summary>
/// The node's generation number (docs/internals/wire-format.md). Peers reject a lower one as a replay, so a new
/// generation exceeds every stored value, including Heartbeat's. It is also never behind the clock, because a disk is
/// stale after a snapshot restore or after a replacement has served. It is stored in the runtime directory, which
/// survives a disk failure, and in the state directory, which survives a reboot.
/// </summary>
internal sealed class GenerationFile(string stateDirectory, string runtimeDirectory, TimeProvider clock)
{
    /// <summary>Name of the file in both directories.</summary>
    public const string Name = "generation";

    public const string CopyName = Name + ".bak";

    private const string HeartbeatsFile = "heartbeat/hb_generation";

    private const int Digits = 15;

    private readonly List<string> warnings = [];

    public string? Warning => warnings.Count == 0 ? null : string.Join(" ", warnings);

    /// <summary>
    /// The delay before the first packet. If nothing is writable, the next generation comes from the clock alone, so
    /// this generation's second must pass before peers see it.
    /// </summary>
    public TimeSpan Pause { get; private set; }

    /// <summary>The file's content for a number, in Heartbeat's format.</summary>
    public static byte[] Text(uint generation) => Encoding.ASCII.GetBytes(
        generation.ToString(CultureInfo.InvariantCulture).PadLeft(Digits) + "\n");

    /// <summary>
    /// Allocates an unused generation and stores it in the runtime directory. The caller must write it (<see
    /// cref="Text"/>) to the state directory as soon as possible.
    /// </summary>
    /// <exception cref="StateException">There is no greater number left.</exception>
    public uint Begin()
    {
        string[] places =
        [
            Path.Combine(stateDirectory, Name), Path.Combine(stateDirectory, CopyName),
            Path.GetFullPath(Path.Combine(stateDirectory, "..", HeartbeatsFile)), Path.Combine(runtimeDirectory, Name),
        ];
        var last = places.Max(Read);
        var now = clock.GetUtcNow();
        var next = Math.Max(last + 1, (ulong)Math.Max(now.ToUnixTimeSeconds(), 0));
        if (next > uint.MaxValue)
        {
            throw new StateException($"{places[0]}: the next generation {next} exceeds the limit of the protocol "
                + $"({uint.MaxValue}); correct the clock, remove {string.Join(", ", places)} on this node and restart "
                + "all nodes");
        }

        try
        {
            StateFile.Replace(places[^1], Text((uint)next), PrivateFile.Mode);
        }
        catch (StateException refused)
        {
            Pause = TimeSpan.FromMilliseconds(1000 - now.Millisecond);
            warnings.Add($"{refused.Message}.");
        }

        return (uint)next;
    }

    /// <summary>0 if the file is missing, torn or malformed.</summary>
    private ulong Read(string path)
    {
        byte[]? content;
        try
        {
            content = StateFile.Read(path, Digits + 1);
        }
        catch (StateException unreadable)
        {
            warnings.Add($"{unreadable.Message}.");
            return 0;
        }

        if (content is null) return 0;
        if (content.Length == Digits + 1 && content[Digits] == '\n'
            && Unsigned.TryParse(Encoding.ASCII.GetString(content, 0, Digits).TrimStart(' '), out uint number)
            && number > 0) return number;
        warnings.Add($"{path} has no valid generation number; using the other copies and the clock.");
        return 0;
    }
}
