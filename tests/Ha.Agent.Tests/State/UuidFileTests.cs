using Ha.Agent.Node.State;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.State;

public sealed class UuidFileTests : IDisposable
{
    private readonly TemporaryFolder folder = new();

    public void Dispose() => folder.Dispose();

    private string State => folder.File("state");

    private string Runtime => folder.File("run");

    [Fact]
    public void Uuid_IsCreatedOnce_AsSixteenRawBytes()
    {
        Prepare();
        var file = Open();
        var uuid = file.ReadOrCreate();

        var (name, content) = Assert.Single(file.Unwritten);
        Assert.Equal(("uuid", uuid), (name, new Guid(content, bigEndian: true)));
        File.WriteAllBytes(Path.Combine(State, name), content);
        Directory.Delete(Runtime, recursive: true);
        Assert.Equal(uuid, Open().ReadOrCreate());
    }

    [Fact]
    public void DiskCannotBeWritten_TheNextGenerationIsTheSameNode()
    {
        Prepare();
        Directory.Delete(State);

        Assert.Equal(Open().ReadOrCreate(), Open().ReadOrCreate());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(15)]
    [InlineData(16)] // sixteen zeros
    [InlineData(17)]
    public void DamagedFile_IsPutAside_AndReported(int length)
    {
        Prepare();
        File.WriteAllBytes(Path.Combine(State, "uuid"), new byte[length]);
        var file = Open();

        var uuid = file.ReadOrCreate();

        Assert.NotEqual(Guid.Empty, uuid);
        Assert.Contains(State, file.Warning, StringComparison.Ordinal);
        Assert.Equal([("uuid.damaged", length), ("uuid", 16)],
            file.Unwritten.Select(static one => (one.Name, one.Content.Length)));
    }

    [Fact]
    public void FromNodeName_IsTheSameForAName_AndAnotherForAnother()
    {
        Assert.Equal(UuidFile.FromNodeName("s1"), UuidFile.FromNodeName("s1"));
        Assert.NotEqual(UuidFile.FromNodeName("s1"), UuidFile.FromNodeName("s2"));
        Assert.Equal(8, UuidFile.FromNodeName("s1").Version);
    }

    private void Prepare()
    {
        Directory.CreateDirectory(State);
        Directory.CreateDirectory(Runtime);
    }

    private UuidFile Open() => new(State, Runtime);
}
