using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Node.State;

/// <summary>
/// The node's UUID: 16 raw bytes, created once, like Heartbeat's <c>hb_uuid</c> (docs/internals/wire-format.md). A copy
/// in the runtime directory covers a disk that cannot be read or written.
/// </summary>
internal sealed class UuidFile(string stateDirectory, string runtimeDirectory)
{
    /// <summary>Name of the file in both directories.</summary>
    public const string Name = "uuid";

    private const int Length = 16;

    private readonly List<string> warnings = [];

    public string? Warning => warnings.Count == 0 ? null : string.Join(" ", warnings);

    /// <summary>Files that the caller must write to the state directory as soon as possible.</summary>
    public List<(string Name, byte[] Content)> Unwritten { get; } = [];

    /// <summary>
    /// A damaged file is set aside and replaced: peers accept a changed UUID, which is better than failing to start.
    /// </summary>
    public Guid ReadOrCreate()
    {
        var own = Read(Path.Combine(stateDirectory, Name), out var readable);
        var copy = Read(Path.Combine(runtimeDirectory, Name), out _);
        var content = IsUuid(own) ? own! : IsUuid(copy) ? copy! : Guid.NewGuid().ToByteArray(bigEndian: true);
        var uuid = new Guid(content, bigEndian: true);
        if (own is not null && !IsUuid(own))
        {
            Unwritten.Add((Name + ".damaged", own));
            warnings.Add($"{Path.Combine(stateDirectory, Name)} is not a 16-byte UUID and was saved as "
                + $"{Name}.damaged. This node's UUID is now {uuid}.");
        }

        // An unreadable file may be intact, so it is not replaced.
        if (readable && !IsUuid(own)) Unwritten.Add((Name, content));
        if (!content.AsSpan().SequenceEqual(copy)) KeepCopy(content);
        return uuid;
    }

    private void KeepCopy(byte[] content)
    {
        try
        {
            StateFile.Replace(Path.Combine(runtimeDirectory, Name), content, PrivateFile.Mode);
        }
        catch (StateException refused)
        {
            warnings.Add($"{refused.Message}.");
        }
    }

    private static bool IsUuid(byte[]? content) =>
        content is { Length: Length } && content.AsSpan().ContainsAnyExcept((byte)0);

    private byte[]? Read(string path, out bool readable)
    {
        readable = true;
        try
        {
            return StateFile.Read(path, Length);
        }
        catch (StateException unreadable)
        {
            readable = false;
            warnings.Add($"{unreadable.Message}.");
            return null;
        }
    }

    /// <summary>
    /// The UUID of <c>uuidfrom nodename</c>: the same for a name on every machine (RFC 9562 version 8).
    /// </summary>
    /// <param name="node">Node name, lower case.</param>
    public static Guid FromNodeName(string node)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes("ha-appliance node " + node), hash);
        hash[6] = (byte)((hash[6] & 0x0F) | 0x80);
        hash[8] = (byte)((hash[8] & 0x3F) | 0x80);
        return new Guid(hash[..Length], bigEndian: true);
    }
}
