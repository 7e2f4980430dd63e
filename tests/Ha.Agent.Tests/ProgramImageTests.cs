using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Tests;

public sealed class ProgramImageTests
{
    private const string Program = "/usr/lib/ha appliance/ha-agent";

    [Fact]
    public void Constants_AreTheLargestMappingThatIsReadOnlyAndUnmodified()
    {
        string[] mappings =
        [
            .. Mapping("1000-2000 r--p", Program, modified: 0),
            .. Mapping("2000-90000 r-xp", Program, modified: 0),
            .. Mapping("90000-a0000 r--p", Program, modified: 0),
            .. Mapping("a0000-f0000 r--p", Program, modified: 4),
            .. Mapping("f0000-200000 rw-p", Program, modified: 0),
            .. Mapping("200000-900000 r--p", "/usr/lib/libc.so.6", modified: 0),
        ];

        Assert.Equal((0x90000u, 0x10000u), ProgramImage.FindConstants(mappings, Program));
        Assert.Null(ProgramImage.FindConstants(mappings, "/usr/bin/other"));
    }

    [Fact]
    public void ThisKernelsFormat_IsUnderstood() =>
        Assert.NotNull(ProgramImage.FindConstants(File.ReadAllLines("/proc/self/smaps"), Environment.ProcessPath!));

    private static string[] Mapping(string range, string path, int modified) =>
        [$"{range} 00000000 00:50 11829876           {path}", "Rss:       276 kB", $"Anonymous:    {modified} kB"];
}
