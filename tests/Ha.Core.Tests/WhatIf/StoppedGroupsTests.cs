using System.Collections.Immutable;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Scheduling.WhatIf;

namespace Ha.Core.Tests.WhatIf;

/// <summary>A document takes the place of the whole configuration, and people write it as if it were added.</summary>
public sealed class StoppedGroupsTests
{
    private const string Vip = "192.168.1.100/24/eth0:0";
    private readonly RunningCluster cluster = new("s1", "s2");

    private ConfigurationDocument Present =>
        HaresourcesImport.Import(cluster.Configuration.Groups, ["s1", "s2"], AutoFailback.On);

    [Fact]
    public void EmptyDocument_IsRefused_WithTheNamesOfWhatWouldStop()
    {
        var refusal = Refuse(new ConfigurationDocument())!;

        Assert.Equal(RejectionCode.ServiceWouldStop, refusal.Code);
        Assert.StartsWith("all ", refusal.Detail, StringComparison.Ordinal);
        Assert.Equal(Vip, Names(refusal));
    }

    [Fact]
    public void DocumentWithOnlyWhatIsNew_IsRefused() => Assert.Contains(Vip, Refuse(new ConfigurationDocument
    {
        Resources = [new ConfiguredResource { Id = "mail", Type = "heartbeat:mail" }],
    })!.Detail, StringComparison.Ordinal);

    [Fact]
    public void AddressUnderAnotherId_GoesOn() => Assert.Null(Refuse(new ConfigurationDocument
    {
        Resources =
        [
            new ConfiguredResource
            {
                Id = "address", Type = "builtin:vip",
                Parameters = ImmutableSortedDictionary<string, string>.Empty
                    .Add("address", "192.168.1.100").Add("prefix", "24"),
            },
        ],
    }));

    [Fact]
    public void NothingRuns_NothingIsRefused() =>
        Assert.Null(StoppedGroups.Refuse(cluster.Configuration, new ConfigurationDocument(),
            RunningCluster.Empty("s1", "s2"), ConfigurationHistory.Empty));

    [Fact]
    public void GoingBack_MayStopWhatCameLater_ButNotEverything()
    {
        var grown = Present with
        {
            Resources = [.. Present.Resources, new ConfiguredResource { Id = "mail", Type = "heartbeat:mail" }],
        };
        var active = DocumentCompiler.Compile(grown, ["s1", "s2"]);
        var running = SimulatedWalk.Run(active, cluster.State, cluster.State).End;
        var withEmpty = ConfigurationHistory.Empty.Adopt(
            new ConfigurationDocument { Version = new(1, 0) }, "anna", default, "");
        var history = withEmpty.Adopt(Present with { Version = new(2, 0) }, "anna", default, "");

        Assert.Null(StoppedGroups.Refuse(active, Present, running, history));
        Assert.Equal("mail", Names(StoppedGroups.Refuse(active, Present, running, withEmpty)));
        Assert.Equal($"{Vip}, mail",
            Names(StoppedGroups.Refuse(active, new ConfigurationDocument(), running, history)));
    }

    private static string Names(CommandRejection? refusal) =>
        refusal!.Detail.Split(": ")[1].Split(". ")[0];

    private CommandRejection? Refuse(ConfigurationDocument next) =>
        StoppedGroups.Refuse(cluster.Configuration, next, cluster.State, ConfigurationHistory.Empty);
}
