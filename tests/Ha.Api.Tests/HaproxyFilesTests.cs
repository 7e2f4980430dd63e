using Ha.Api.LoadBalancing.Haproxy;
using Ha.Core.Masking;
using Ha.Core.Primitives;

namespace Ha.Api.Tests;

/// <summary>Where the files of HAProxy differ between the nodes, and from what is loaded.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class HaproxyFilesTests : IDisposable
{
    private const string Path = "/api/v1/haproxy/differences";
    private const string Common = "global\n    maxconn 2000\ndefaults\n    mode http\nfrontend www\n    bind *:80\n";

    private readonly string directory = Directory.CreateTempSubdirectory("ha-files-").FullName;

    [Fact]
    public async Task FilesOfTwoNodesDiffer_EachNodeReportsWhichLines()
    {
        var here = await WriteAsync("s1/haproxy.cfg", Common + "    default_backend app\n");
        var there = await WriteAsync("s2/haproxy.cfg", Common + "    default_backend old\n");
        await using var one = await ApiApplication.StartAsync();
        await using var two = await ApiApplication.StartAsync();
        Prepare(one, two, "s1", Status("s1", here, "aaaa"));
        Prepare(two, one, "s2", Status("s2", there, "bbbb"));

        ComparedLine[] expected =
        [
            new(4, 4, "    mode http"), new(5, 5, "frontend www"), new(6, 6, "    bind *:80"),
            new(7, null, "    default_backend app"), new(null, 7, "    default_backend old"),
        ];
        foreach (var request in new[] { one, two })
        {
            await StateOfAsync(request);
            ImmutableArray<HaproxyDifference> found = [];
            await Until.TrueAsync(async () => !(found = await LoadAsync(request)).IsEmpty, "the other node answers");
            var difference = Assert.Single(found);

            Assert.Equal(("haproxy", "s2", "s1"), (difference.Resource, difference.Node, difference.ComparedWith));
            Assert.Equal(expected, difference.Lines.AsEnumerable());
        }
    }

    [Fact]
    public async Task FileHasChangedSinceItWasLoaded_TheChangeIsReported_WithoutItsSecrets()
    {
        var file = await WriteAsync("haproxy.cfg", Common);
        await using var api = await ApiApplication.StartAsync();
        Prepare(api, null, "s1", Status("s1", file, "aaaa"));
        await StateOfAsync(api);
        api.Agent.LoadedHaproxyText = Common;

        await WriteAsync("haproxy.cfg", Common + "    stats auth anna:hunter2\n");
        api.Agent.Haproxies = [Status("s1", file, "bbbb", isLoaded: false)];
        var difference = Assert.Single(await LoadAsync(api));

        Assert.Equal((file, "s1", null, null),
            (difference.Path, difference.Node, difference.ComparedWith, difference.Remark));
        Assert.Equal(new ComparedLine(null, 7, "    stats auth ***"), difference.Lines[^1]);
    }

    [Fact]
    public async Task LoadedTextIsUnknown_ARemarkReplacesTheLines()
    {
        await using var api = await ApiApplication.StartAsync();
        Prepare(api, null, "s1", Status("s1", await WriteAsync("haproxy.cfg", Common), "bbbb", isLoaded: false));
        await StateOfAsync(api);

        var difference = Assert.Single(await LoadAsync(api));

        Assert.Empty(difference.Lines);
        Assert.NotNull(difference.Remark);
    }

    [Fact]
    public void ConfigNamesAFileAndADirectory_ThePathsAreNoSecret()
    {
        const string Config = "/etc/haproxy/haproxy.cfg /etc/haproxy/conf.d";

        Assert.Equal(Config, SafeValues.Parameter("config", Config));
        Assert.Equal("***", SafeValues.Parameter("config", "/etc/haproxy/haproxy.cfg hunter2"));
    }

    [Fact]
    public async Task OtherNodeIsSilent_ThatIsReportedWhereItMatters()
    {
        var file = await WriteAsync("haproxy.cfg", Common);
        await using var api = await ApiApplication.StartAsync();
        Prepare(api, null, "s1", Status("s1", file, "aaaa"), drift: "s2 has another configuration");
        await StateOfAsync(api);

        var difference = Assert.Single(await LoadAsync(api));

        Assert.Equal("s2 did not send its files. Check that ha-api is running there.", difference.Remark);
    }

    [Theory]
    [InlineData("    user anna password $5$salt$hash groups admins", "    user ***")]
    [InlineData("    stats auth anna:hunter2", "    stats auth ***")]
    [InlineData("    setenv DB_PASS hunter2", "    setenv ***")]
    [InlineData("    http-request set-header X-Origin-Auth 123", "    http-request set-header ***")]
    [InlineData("    http-check send hdr Host a hdr Authorization \"Basic YTpi\"", "    http-check send ***")]
    [InlineData("    acl in req.hdr(authorization) -m str \"Bearer abc\"", "    acl ***")]
    [InlineData("    http-request redirect location http://anna:hunter2@host/", "    http-request redirect ***")]
    [InlineData("    bind *:443 ssl crt /etc/ssl/www.pem ca-sign-pass hunter2", "    bind *:443 ssl ***")]
    [InlineData("    server web1 10.0.0.1:80 check", "    server web1 10.0.0.1:80 check")]
    [InlineData("MC4CAQAwBQYDK2VwBCIEIHunter2", "***")]
    public void LineThatDiffers_ShowsOnlyWhatIsKnownToBeSafe(string line, string shown)
    {
        var difference = new HaproxyDifference { Resource = "haproxy", Node = "s1", Path = "f" };

        var found =
            FilesOfNode.Compare(new([new("f", [line + " old"])], null), new([new("f", [line])], null), difference);

        Assert.Equal(new ComparedLine(null, 1, shown), Assert.Single(found).Lines[^1]);
    }

    [Fact]
    public void Difference_HasTheLinesAroundIt_AndLeavesOutTheRest()
    {
        ImmutableArray<string> before = [.. Enumerable.Range(1, 40).Select(number => $"line {number}")];
        var after = before.RemoveAt(9).Insert(29, "new");

        var lines = LineDifference.Of(before, after);

        Assert.Equal(["line 7", "line 8", "line 9", "line 10", "line 11", "line 12", "line 13",
            "line 28", "line 29", "line 30", "new", "line 31", "line 32", "line 33"], lines.Select(one => one.Text));
        Assert.Equal(new ComparedLine(10, null, "line 10"), lines[3]);
        Assert.Equal(new ComparedLine(null, 30, "new"), lines[10]);
        Assert.Empty(LineDifference.Of(before, before));
    }

    [Fact]
    public void LongFilesWithNothingInCommon_AreReportedOneAfterTheOther()
    {
        ImmutableArray<string> before = [.. Enumerable.Range(1, 5000).Select(number => $"old {number}")];
        ImmutableArray<string> after = [.. Enumerable.Range(1, 5000).Select(number => $"new {number}")];

        var lines = LineDifference.Of(before, after);

        Assert.Equal(LineDifference.MaxLines, lines.Length);
        Assert.All(lines, line => Assert.Null(line.After));
    }

    public void Dispose() => Directory.Delete(directory, recursive: true);

    private async Task<string> WriteAsync(string name, string text)
    {
        var path = System.IO.Path.Combine(directory, name);
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(path)!);
        await File.WriteAllTextAsync(path, text);
        return path;
    }

    private static void Prepare(
        ApiApplication api, ApiApplication? other, string node, HaproxyStatus status, string? drift = null)
    {
        if (other is not null) api.Agent.Peers.Add(other.Agent);
        api.Agent.Haproxies = [status];
        var cluster = Sample.Cluster(version: 2, node: node);
        api.Agent.Show(cluster with
        {
            Groups =
            [
                cluster.Groups[0] with
                {
                    Resources =
                    [
                        cluster.Groups[0].Resources[0],
                        cluster.Groups[0].Resources[1] with { Type = "builtin:haproxy", ConfigurationDrift = drift },
                    ],
                },
            ],
        });
    }

    private static Task StateOfAsync(ApiApplication api) => Until.TrueAsync(
        async () => (await api.GetAsync("/api/v1/cluster", HaJson.Default.ClusterSnapshot)).Version == 2,
        "the API knows its HAProxy");

    private static async Task<ImmutableArray<HaproxyDifference>> LoadAsync(ApiApplication api) =>
        (await api.GetAsync(Path, ApiJson.Shared.PageHaproxyDifference)).Items;

    private static HaproxyStatus Status(string node, string path, string hash, bool isLoaded = true) =>
        HaproxyTests.Live("haproxy") with
        {
            Node = node, At = DateTimeOffset.UtcNow.AddMinutes(2),
            Configuration = new HaproxyConfiguration(path, hash, null, DateTimeOffset.UtcNow.AddMinutes(1), isLoaded),
            Process = new HaproxyProcess
            {
                Version = "2.6.12", MasterPid = 41, Pid = 42, UptimeSeconds = 9, Connections = 1, MaxConnections = 9,
                ConnectionsTotal = 9, RequestsTotal = 9, ConnectionRate = 0, SessionRate = 0, IdlePercent = 99,
                Raw = ImmutableSortedDictionary<string, string>.Empty,
            },
        };
}
