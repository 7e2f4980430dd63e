namespace Ha.Agent.Linux.Interop;

/// <summary>glob(3), which keepalived also uses for <c>include</c>.</summary>
internal static unsafe partial class Wildcards
{
    private const int ExpandBraces = 1 << 10;

    /// <summary>Each brace or wildcard can multiply the work.</summary>
    private const int MaxOperators = 6;

    /// <summary>The matching paths, sorted.</summary>
    public static List<string> Expand(string pattern, int limit)
    {
        // glob_t begins with the number of paths and their array.
        var result = stackalloc nint[16];
        if (pattern.Count(static c => c is '{' or '*') > MaxOperators) return [];
        if (glob(pattern, ExpandBraces, 0, result) != 0) return [];
        List<string> paths = [];
        for (var i = 0; i < Math.Min(result[0], limit); i++) paths.Add(Marshal.PtrToStringUTF8(((nint*)result[1])[i])!);
        globfree(result);
        return paths;
    }

    [LibraryImport("libc.so.6", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int glob(string pattern, int flags, nint onError, nint* result);

    [LibraryImport("libc.so.6")]
    private static partial void globfree(nint* result);
}
