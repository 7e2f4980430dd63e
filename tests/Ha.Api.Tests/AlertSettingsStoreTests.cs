using System.Net;
using Ha.Api.Alerts.Settings;

namespace Ha.Api.Tests;

public sealed class AlertSettingsStoreTests : IDisposable
{
    private static readonly MailServerSettings Server = new()
    {
        Host = "mail.example", Port = 587, Tls = MailTlsMode.StartTls, User = "ha", Password = "first-password",
    };

    private static readonly MailServerSettings OtherSender = Server with { From = "b@example.com", Password = null };

    private readonly SettingsNode s1 = new();
    private readonly SettingsNode s2 = new() { Elapsed = TimeSpan.FromMinutes(1) };

    public AlertSettingsStoreTests()
    {
        s1.Store.SetMailServer(Server);
        s1.Exchange(s2);
    }

    private string FileOfS2 => s2.Options.OwnFile("alert-settings.json");

    [Fact]
    public void ChangesOfDifferentSettings_AreAllKept_AlsoAfterARestart()
    {
        s1.Store.SetDashboardUrl("https://ha.example");
        s2.Store.SetDeadMansSwitch("https://monitor.example/key");

        s1.Exchange(s2);
        s2.Restart();

        Assert.All([s1.Store, s2.Store], store => Assert.Equal(
            (Server, "https://ha.example", "https://monitor.example/key"),
            (store.MailServer, store.DashboardUrl, store.DeadMansSwitch.Url)));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(FileOfS2));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void RemovedPassword_DoesNotReturnWithALaterEditOnTheOtherSide(bool removesServer)
    {
        s1.Store.SetMailServer(removesServer ? null : Server with { User = null, Password = null });
        s2.Store.SetMailServer(OtherSender);

        s1.Exchange(s2);

        Assert.All([s1.Store, s2.Store], store => Assert.Equal(OtherSender with { User = null }, store.MailServer));
        Assert.DoesNotContain(Server.Password!, File.ReadAllText(FileOfS2), StringComparison.Ordinal);
    }

    [Fact]
    public void NewPassword_SurvivesALaterEditOnTheOtherSide()
    {
        s1.Store.SetMailServer(Server with { Password = "second" });
        s2.Store.SetMailServer(OtherSender);

        s2.Exchange(s1);

        Assert.Equal(OtherSender with { Password = "second" }, s2.Store.MailServer);
    }

    [Fact]
    public void PasswordOfAnotherHost_IsNotUsedAfterAMerge()
    {
        s1.Store.SetMailServer(Server with { Host = "other.example", Password = "second" });
        s2.Store.SetMailServer(OtherSender);

        s1.Exchange(s2);

        Assert.Equal(OtherSender with { User = null }, s1.Store.MailServer);
    }

    [Fact]
    public void ChangeOnANodeWithASlowClock_ReplacesWhatItHasSeen()
    {
        s2.Store.SetDashboardUrl("https://ha.example");
        s1.Exchange(s2);

        s1.Store.SetDashboardUrl(null);
        s1.Exchange(s2);

        Assert.Null(s2.Store.DashboardUrl);
    }

    [Fact]
    public void SimultaneousChanges_EndEqual()
    {
        s1.Elapsed = s2.Elapsed;
        s1.Store.SetDashboardUrl("https://a.example");
        s2.Store.SetDashboardUrl("https://b.example");

        s1.Exchange(s2);

        Assert.Equal(s1.Store.DashboardUrl, s2.Store.DashboardUrl);
    }

    [Theory]
    [InlineData("{")]
    [InlineData("{}")]
    [InlineData("""{"records":[null,{"id":"other"}],"removed":[]}""")]
    public void DamagedFile_IsReplacedByTheSettingsOfAnotherNode(string content)
    {
        File.WriteAllText(FileOfS2, content);
        s2.Restart();
        Assert.Null(s2.Store.MailServer);

        s2.Exchange(s1);

        Assert.Equal(Server, s2.Store.MailServer);
    }

    [Fact]
    public void UnwritableFile_RejectsALocalChange_ButNotARemovalByAnotherNode()
    {
        File.Delete(FileOfS2);
        Directory.CreateDirectory(FileOfS2);

        Assert.ThrowsAny<IOException>(() => s2.Store.SetDashboardUrl("https://ha.example"));
        s1.Store.SetMailServer(null);
        s1.Exchange(s2);

        Assert.Equal((null, null), (s2.Store.DashboardUrl, s2.Store.MailServer));
    }

    [Theory]
    [InlineData("127.0.0.1/8 10.0.0.1/30 192.168.1.100/24 192.168.1.202/24", "https://192.168.1.202:8080")]
    [InlineData("127.0.0.1/8 ::1/128 192.168.1.100/24", "https://s1:8080")]
    public void DefaultLink_UsesTheNodesOwnAddressOrItsName(string addresses, string expected) =>
        Assert.Equal(expected, LocalDashboard.UrlOf(Sample.Cluster(), addresses.Split(' ')
            .Select(static text => text.Split('/'))
            .Select(static parts => (IPAddress.Parse(parts[0]), int.Parse(parts[1])))));

    public void Dispose()
    {
        s1.Dispose();
        s2.Dispose();
    }
}
