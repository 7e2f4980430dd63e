using System.Text;
using Ha.Agent.Node.State;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.State;

public sealed class GenerationFileTests : IDisposable
{
    private const uint Now = 1_790_000_000;

    private readonly TemporaryFolder folder = new();
    private readonly FixedClock clock = new(DateTimeOffset.FromUnixTimeSeconds(Now));

    public GenerationFileTests()
    {
        Directory.CreateDirectory(State);
        Directory.CreateDirectory(Runtime);
    }

    public void Dispose() => folder.Dispose();

    private string State => folder.File("state");

    private string Runtime => folder.File("run");

    private string Main => Path.Combine(State, "generation");

    [Fact]
    public void FirstGeneration_IsThePresentTime_InHeartbeatsFormat()
    {
        Assert.Equal(Now, Open().Begin());

        Assert.Equal("     1790000000\n", File.ReadAllText(Path.Combine(Runtime, "generation")));
        Assert.Equal("     1790000000\n", Encoding.ASCII.GetString(GenerationFile.Text(Now)));
    }

    [Fact]
    public void TwoGenerationsInOneSecond_Differ()
    {
        Assert.Equal(Now, Open().Begin());
        Assert.Equal(Now + 1, Open().Begin());
        Assert.Equal(Now + 2, Open().Begin());
    }

    [Fact]
    public void DiskWasSetBackToASnapshot_TheNextGenerationIsNewerThanAllBefore()
    {
        File.WriteAllText(Main, "             41\n");
        clock.Now = clock.Now.AddDays(20);
        Directory.Delete(Runtime, recursive: true);
        Directory.CreateDirectory(Runtime);

        Assert.Equal(Now + (20 * 24 * 3600), Open().Begin());
    }

    [Fact]
    public void HeartbeatRanHereBefore_AndBeganWhenTheClockWasAhead_ThisGenerationIsNewerThanItsLast()
    {
        Directory.CreateDirectory(folder.File("heartbeat"));
        File.WriteAllText(folder.File("heartbeat/hb_generation"), "     1800000000\n");

        Assert.Equal(1_800_000_001u, Open().Begin());
    }

    [Fact]
    public void ClockIsBehind_EachGenerationIsOneMore()
    {
        File.WriteAllText(Main, "     1800000000\n");

        Assert.Equal(1_800_000_001u, Open().Begin());
        Assert.Equal(1_800_000_002u, Open().Begin());
    }

    [Theory]
    [InlineData("")]
    [InlineData("             4")] // torn
    [InlineData("             41")] // without its end
    [InlineData("garbage of many bytes, more than the format has")]
    [InlineData("             -1\n")]
    [InlineData("              0\n")]
    [InlineData("     99999999999\n")]
    [InlineData("\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0")]
    public void DamagedFile_NeverMakesItGoDown(string content)
    {
        File.WriteAllText(Main, content);
        File.WriteAllText(Main + ".bak", "     1800000000\n");
        var file = Open();

        Assert.Equal(1_800_000_001u, file.Begin());
        Assert.Contains($"{Main} has no valid generation", file.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public void BeyondTheProtocol_ItRefuses()
    {
        File.WriteAllText(Main, "     4294967295\n");

        var failure = Assert.Throws<StateException>(() => Open().Begin());
        Assert.Contains($"{uint.MaxValue}", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void StateDirectoryIsMissing_TheRuntimeDirectoryKeepsIt()
    {
        Directory.Delete(State);

        var first = Open();
        Assert.Equal(Now, first.Begin());
        Assert.Equal(TimeSpan.Zero, first.Pause);
        Assert.Equal(Now + 1, Open().Begin());
    }

    [Fact]
    public void NothingCanBeWritten_TheSecondThatItBearsIsOver_BeforeAnybodyLearnsOfIt()
    {
        Directory.Delete(Runtime);
        clock.Now = clock.Now.AddMilliseconds(300);
        var file = Open();

        Assert.Equal(Now, file.Begin());

        Assert.Equal(TimeSpan.FromMilliseconds(700), file.Pause);
        Assert.Contains(Runtime, file.Warning, StringComparison.Ordinal);
    }

    /// <summary>Takes all that is left of a file system.</summary>
    internal static void Fill(string path)
    {
        using var ballast = new FileStream(path, FileMode.Create, FileAccess.Write, FileShare.None, bufferSize: 0);
        Assert.Throws<IOException>(WriteUntilFull);

        void WriteUntilFull()
        {
            for (var written = 0; written < 1_000_000; written += 1024) ballast.Write(new byte[1024]);
        }
    }

    private GenerationFile Open() => new(State, Runtime, clock);
}
