namespace Ha.Agent.Tests;

/// <summary>What a crash or a failing disk does to a file.</summary>
internal static class Damage
{
    public static void Apply(string kind, string path)
    {
        var content = File.ReadAllBytes(path);
        if (kind == "deleted") File.Delete(path);
        else if (kind == "zeroed") File.WriteAllBytes(path, new byte[content.Length]);
        else File.WriteAllBytes(path, content.AsSpan(0, kind == "empty" ? 0 : content.Length / 2));
    }
}
