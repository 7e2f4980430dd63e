using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Configuration;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.State;

public sealed class SetupFileCopiesTests : IDisposable
{
    private readonly ConfigurationDirectory etc = new();
    private readonly TemporaryFolder state = new();
    private readonly SetupFileCopies running;

    public SetupFileCopiesTests()
    {
        etc.Write("ha.cf", $"{ClusterTexts.Mark}\nnode s1 s2\nucast lo 192.0.2.2\nlogfacility daemon\n");
        File.WriteAllText(PathOf("authkeys"), ClusterTexts.AuthKeys());
        etc.Write("haresources", ClusterTexts.HaResources);
        etc.Write("nodeinfo", "s1\n# a comment\n");
        etc.Write("token", "first token\n");
        (running = Copies()).Save();
    }

    public void Dispose()
    {
        etc.Dispose();
        state.Dispose();
    }

    [Theory]
    [InlineData("deleted")]
    [InlineData("empty")]
    [InlineData("truncated")]
    [InlineData("zeroed")]
    public void DamagedFile_ReturnsWithItsLastContentAndMode(string damage)
    {
        etc.Write("token", "second token\n");
        running.Save();
        foreach (var path in ((string[])["ha.cf", "authkeys", "haresources", "nodeinfo", "token"]).Select(PathOf))
        {
            var before = (File.ReadAllText(path), File.GetUnixFileMode(path));
            Damage.Apply(damage, path);
            running.Save();

            Assert.Single(Copies().Repair());

            Assert.Equal(before, (File.ReadAllText(path), File.GetUnixFileMode(path)));
            Assert.Equal(damage != "deleted", File.Exists($"{path}.damaged"));
        }
    }

    [Theory]
    [InlineData("\nnode s1 s2\nucast lo 192.0.2.2\n")]
    [InlineData("\nnode s1 s2\nucast lo 192.0.2.2")]
    [InlineData("\nmistyped\n")]
    public void EditedFile_Stays(string rest)
    {
        etc.Write("ha.cf", ClusterTexts.Mark + rest);

        Assert.Empty(Copies().Repair());
    }

    [Fact]
    public void NodeOfAnEarlierRelease_KeepsItsName_WhenTheHostGetsAnother()
    {
        File.Delete(PathOf("nodeinfo"));
        var asBefore = new SetupFileCopies(new(etc.Root, state.Path, "", "s2"));
        asBefore.Save();
        Assert.Empty(asBefore.Repair());

        Assert.Single(Copies().Repair());

        Assert.Equal("s2", File.ReadLines(PathOf("nodeinfo")).First());
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void Settings_AreDamagedIfTheyLoseALineOfSetup(int kept, bool isDamaged)
    {
        string[] lines = ["ASPNETCORE_URLS=a", "Kestrel__Certificates__Default__Path=b", "Webhooks__MailServer=c"];
        File.WriteAllLines(PathOf("token"), lines);
        running.Save();

        File.WriteAllLines(PathOf("token"), lines[..kept]);

        Assert.Equal(isDamaged, Copies().Repair().Count == 1);
    }

    [Fact]
    public void UnconfiguredHost_StaysUnconfigured()
    {
        File.Delete(PathOf("ha.cf"));
        File.Delete(PathOf("authkeys"));

        Assert.Empty(Copies().Repair());
    }

    [Fact]
    public void DamagedCopies_AreNeverRestored_AndTheNextStartReplacesThem()
    {
        foreach (var path in Directory.GetFiles(state.File($"{SetupFileCopies.DirectoryName}/blobs")))
            Damage.Apply("zeroed", path);
        Assert.Empty(Copies().Repair());

        Copies().Save();
        File.Delete(PathOf("token"));
        Copies().Repair();

        Assert.Equal("first token\n", File.ReadAllText(PathOf("token")));
    }

    private string PathOf(string name) => Path.Join(etc.Root, name);

    private SetupFileCopies Copies() => new(new AgentPaths(etc.Root, state.Path, "", Node: null), PathOf("token"));
}
