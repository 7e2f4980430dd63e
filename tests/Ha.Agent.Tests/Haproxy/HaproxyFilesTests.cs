using System.Globalization;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>Which files a configuration consists of, and when they have changed.</summary>
public sealed class HaproxyFilesTests : IDisposable
{
    private readonly TemporaryFolder folder = new();

    private string Config => folder.File("haproxy.cfg");

    public void Dispose() => folder.Dispose();

    [Fact]
    public void AllThatItReadsBelongsToIt_HoweverItIsNamed()
    {
        string[] files =
        [
            Write("certs/a.pem"), Write("certs/a.pem.key"), Write("certs/dir/b.pem"), Write("certs/bundle.pem.ecdsa"),
            Write("certs/in-list.pem"), Write("ca/clients.pem"), Write("ca/gone.crl"), Write("ca/verify.pem"),
            Write("ca/store/one.pem"), Write("hosts.map"), Write("quoted name.lst"), Write("hash#mark.lst"),
            Write("variable.lst"), Write("preset.lst"), Write("errors/503.http"), Write("page.html"),
            Write("optional.map"), Write("lua/main.lua"), Write("lua/modules/json.lua"), Write("tickets.keys"),
            Write("relative/near.map"),
        ];
        var list = Write("certs/all.list", $"""
            # {Write("certs/comment.pem")}
            in-list.pem [ca-file clients.pem crl-file gone.crl verify required] www.example !old.example
            {folder.File("certs/a.pem")}[ca-verify-file verify.pem]
            """);
        var filter = Write("spoe.cfg", $"[engine]\nspoe-agent a\n  register x {Write("named-by-filter.lst")}\n");
        File.WriteAllText(Config, $$"""
            global
              setenv LISTS {{folder.Path}}
              presetenv PRESET {{folder.File("preset.lst")}}
              crt-base {{folder.File("certs")}}
              ca-base {{folder.File("ca")}}
              lua-prepend-path {{folder.File("lua/modules")}}/?.lua
              lua-load {{folder.File("lua/main.lua")}}
              default-path config
            defaults
              errorfile 503 errors/503.http
            frontend f
              bind :1 ssl crt a.pem crt dir crt bundle.pem crt-list all.list ca-file store tls-ticket-keys {{folder.File("tickets.keys")}}
              use_backend %[req.hdr(host),map({{folder.File("hosts.map")}},b)]
              acl x src -f "{{folder.File("quoted name.lst")}}" -f {{folder.File("hash")}}\#mark.lst
              acl y src -f "$LISTS/variable.lst" -f "${PRESET}" -f "${MISSING-/no}/such/file"
              http-request return status 200 file {{folder.File("page.html")}} if { src,map_ip(opt@{{folder.File("optional.map")}}) -m found }
              http-request set-header x %[src,map_ip(relative/near.map)]
              filter spoe engine e config {{filter}}
            """);

        Assert.Equal(
            [Config, .. files.Concat([list, filter, folder.File("named-by-filter.lst"), folder.File("certs/dir"),
                folder.File("ca/store")]).Order(StringComparer.Ordinal)],
            Find().Paths);
    }

    [Theory]
    [InlineData("global\n  pidfile {0}")]
    [InlineData("global\n  server-state-file {0}")]
    [InlineData("global\n  server-state-base {1}\n  server-state-file {2}")]
    [InlineData("global\n  server-state-base {1}\n  default-path config\nbackend b\n  server-state-file-name {2}")]
    [InlineData("backend b\n  server-state-file-name {0}")]
    [InlineData("global\n  setenv STATE {0}\n  server-state-file \"$STATE\"")]
    [InlineData("global\n  stats-file {0}")]
    [InlineData("global\n  shm-stats-file {0}")]
    [InlineData("ring r\n  backing-file {0}")]
    [InlineData("global\n  log {0} local0\n  chroot {1}")]
    [InlineData("backend b\n  external-check command {0}")]
    [InlineData("crt-store s\n  load crt x.pem ocsp {0}")]
    [InlineData(
        "frontend f\n  http-request deny if {{ path_beg {0} }}\n  acl a path {0}\n  use_backend b if !{{ path {0} }}")]
    public void WhatIsWrittenExecutedOrOnlyComparedWith_DoesNotBelongToIt(string text)
    {
        var state = Write("state/server.state");
        File.WriteAllText(Config,
            string.Format(CultureInfo.InvariantCulture, text, state, folder.File("state"), "server.state") + "\n");
        var before = Find();

        File.AppendAllText(state, "other");

        Assert.Equal([Config], before.Paths);
        Assert.False(before.HaveChanged);
        Assert.Equal(before.Hash(), Find().Hash());
    }

    [Fact]
    public void WhatAStoreOfCertificatesSays_HoldsForItselfOnly()
    {
        var (inside, outside) = (Write("store/a.pem"), Write("certs/a.pem"));
        File.WriteAllText(Config, $"""
            global
              crt-base {folder.File("certs")}
            crt-store s
              crt-base {folder.File("store")}
              load crt a.pem
            frontend f
              bind :1 ssl crt a.pem
            """);

        Assert.Equal([Config, outside, inside], Find().Paths);
    }

    [Fact]
    public void ConfigurationThatIsADirectory_IsItsFiles()
    {
        var (first, second) = (Write("conf.d/1.cfg"), Write("conf.d/2.cfg"));
        Write("conf.d/readme.txt");
        Assert.Equal([folder.File("conf.d"), first, second], HaproxyFiles.Find(folder.File("conf.d"), []).Paths);
    }

    [Fact]
    public void WhatALinkLeadsTo_IsChecked_AlsoWhenTheLinkIsOnTheWay()
    {
        foreach (var release in new[] { "one", "two" })
        {
            Write($"{release}/haproxy.cfg", "global\n");
            Write($"{release}/certs/a.pem", release);
        }

        var (current, main) = (folder.File("current"), folder.File("main.cfg"));
        File.CreateSymbolicLink(current, "one");
        File.CreateSymbolicLink(main, "current/haproxy.cfg");
        HaproxyFiles Files() => HaproxyFiles.Find(main, []);

        var first = Files();
        Assert.False(first.HaveChanged);
        File.WriteAllText(folder.File("one/haproxy.cfg"), $"frontend f\n  bind :1 ssl crt {current}/certs/a.pem\n");
        Assert.True(first.HaveChanged);

        File.Copy(folder.File("one/haproxy.cfg"), folder.File("two/haproxy.cfg"), overwrite: true);
        var second = Files();
        var hash = second.Hash();
        File.Delete(current);
        File.CreateSymbolicLink(current, "two");
        Assert.True(second.HaveChanged);
        Assert.NotEqual(hash, Files().Hash());
    }

    [Fact]
    public void SameLengthAndSameTime_IsAChangeAllTheSame()
    {
        var other = Write("other.cfg", "global # b\n");
        File.WriteAllText(Config, "global # a\n");
        File.SetLastWriteTimeUtc(Config, DateTime.UnixEpoch);
        File.SetLastWriteTimeUtc(other, DateTime.UnixEpoch);
        var files = Find();

        File.Move(other, Config, overwrite: true);

        Assert.True(files.HaveChanged);
    }

    [Theory]
    [InlineData("bind :1 ssl crt {0}")]
    [InlineData("bind :1 ssl crt-list {0}")]
    [InlineData("bind :1 ssl crt-list {1}")]
    [InlineData("bind :1 ssl ca-file {0}")]
    [InlineData("errorfile 503 {0}")]
    [InlineData("acl a src -f {0}")]
    public void MissingFileThatReturns_IsAChange(string line)
    {
        File.WriteAllText(Config, "frontend f\n  " + string.Format(
            CultureInfo.InvariantCulture, line, folder.File("late"), Write("all.list", folder.File("late"))));
        var files = Find();
        Assert.False(files.HaveChanged);

        Write("late");

        Assert.True(files.HaveChanged);
        Assert.NotEqual(files.Hash(), Find().Hash());
    }

    private HaproxyFiles Find() => HaproxyFiles.Find(Config, ["PATH=/usr/bin"]);

    private string Write(string name, string text = "x\n")
    {
        Directory.CreateDirectory(Path.GetDirectoryName(folder.File(name))!);
        File.WriteAllText(folder.File(name), text);
        return folder.File(name);
    }
}
