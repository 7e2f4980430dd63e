using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.Engine;

/// <summary>A cluster whose document operators change, for the stories about that.</summary>
internal static class ConfiguredCluster
{
    public static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    public static ScenarioCluster Started(params string[] names)
    {
        var cluster = new ScenarioCluster(AutoFailback.On, names);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        return cluster;
    }

    public static OperatorCommand Ask(CommandKind kind) =>
        new() { Id = Guid.NewGuid().ToString("N"), Kind = kind, Actor = "anna" };

    public static void Configure(ScenarioCluster cluster, string node, ConfigurationDocument document)
    {
        Submit(cluster, node, document);
        Assert.Null(cluster[node].LastAnswer!.Rejection);
    }

    public static void Submit(ScenarioCluster cluster, string node, ConfigurationDocument document) =>
        cluster[node].Ask(Ask(CommandKind.Configure) with
        {
            Document = ConfigurationText.Write(document), ExpectedVersion = document.Version.ToString(),
            Reason = "mail is needed",
        });

    public static ConfigurationDocument WithResource(
        ConfigurationDocument document, string id, string option = "one") => document with
    {
        Resources = [.. document.Resources, new ConfiguredResource
        {
            Id = id, Type = "ocf:heartbeat:anything",
            Parameters = document.Resources[0].Parameters.Clear().Add("option", option),
        }],
    };

    /// <summary>Somebody edits the file of a node that does not run.</summary>
    public static void Edit(ScenarioCluster cluster, string node, string resource)
    {
        var history = cluster[node].History;
        cluster[node].History = history.Adopt(
            history.Next(WithResource(history.Current!.Document, resource)), "editor", cluster.Clock.Wall, "by hand");
    }

    public static bool AllAt(ScenarioCluster cluster, string version) => cluster.Names
        .All(name => cluster[name].History.Current!.Version.ToString() == version);

    public static bool Ended(ScenarioNode node) =>
        node.Snapshot.Operations is [var newest, ..] && IsFinal(newest.State);

    public static bool IsFinal(CommandState state) => state is CommandState.Succeeded or CommandState.Failed;
}
