namespace Ha.Agent.State;

/// <summary>
/// The number of this node's lives (docs/wire-format.md). Peers take a lower one for a replay and stop listening. So it
/// is greater than all that can be read, and never behind the clock: a disk that was set back to a snapshot, or comes
/// back after a stand-in has served, knows too little. It is kept in two places: the runtime directory, which is there
/// when the disk is not, and the state directory, which is there after a reboot. A Heartbeat that ran on this node
/// before has counted beside it.
/// </summary>
/// <param name="stateDirectory">Holds it, and a copy.</param>
/// <param name="runtimeDirectory">Holds it while the machine is up.</param>
/// <param name="clock">Wall clock.</param>
internal sealed class GenerationFile(string stateDirectory, string runtimeDirectory, TimeProvider clock)
{
    /// <summary>Name of the file in both directories.</summary>
    public const string Name = "generation";

    /// <summary>Name of its copy in the state directory.</summary>
    public const string CopyName = Name + ".bak";

    private const string HeartbeatsFile = "heartbeat/hb_generation";

    private const int Digits = 15;
    private const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly List<string> warnings = [];

    /// <summary>What was wrong, for the log; null when nothing.</summary>
    public string? Warning => warnings.Count == 0 ? null : string.Join(" ", warnings);

    /// <summary>
    /// How long to wait before the first packet. Where nothing can be written the next life knows this one by the clock
    /// only, so the second that it bears must be over before anybody hears of it.
    /// </summary>
    public TimeSpan Pause { get; private set; }

    /// <summary>The file's content for a number, in Heartbeat's format.</summary>
    public static byte[] Text(uint generation) => Encoding.ASCII.GetBytes(
        generation.ToString(CultureInfo.InvariantCulture).PadLeft(Digits) + "\n");

    /// <summary>
    /// Begins a new life: a number that no life before had, kept in the runtime directory when this returns. The caller
    /// has it written (<see cref="Text"/>) to the state directory, as soon as that can be.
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
            DurableFile.Replace(places[^1], Text((uint)next), Mode);
        }
        catch (StateException refused)
        {
            Pause = TimeSpan.FromMilliseconds(1000 - now.Millisecond);
            warnings.Add($"{refused.Message}.");
        }

        return (uint)next;
    }

    /// <summary>The number in a file; 0 when the file is missing, torn or says something else.</summary>
    private ulong Read(string path)
    {
        byte[]? content;
        try
        {
            content = DurableFile.Read(path, Digits + 1);
        }
        catch (StateException unreadable)
        {
            warnings.Add($"{unreadable.Message}.");
            return 0;
        }

        if (content is null) return 0;
        if (content.Length == Digits + 1 && content[Digits] == '\n'
            && uint.TryParse(Encoding.ASCII.GetString(content, 0, Digits).TrimStart(' '), NumberStyles.None,
                CultureInfo.InvariantCulture, out var number) && number > 0) return number;
        warnings.Add($"{path} has no valid generation number; using the other copies and the clock.");
        return 0;
    }
}
