using System.Diagnostics;
using System.Text;
using Ha.Core.Contracts;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using static Ha.Lab.LoadBalancing.LoadBalancerClient;

namespace Ha.Lab.Troubles;

/// <summary>
/// Two versions of HAProxy's files, blue and green, between which rollouts alternate. Both haproxy.cfg and a map
/// contain the color, and HAProxy sends both in a header, so a partly installed version appears as <c>blue/green</c>.
/// </summary>
internal sealed class Releases
{
    private const string MapFile = "/etc/haproxy/release.map";
    private const string Blue = "blue";
    private const string Green = "green";

    private readonly Dictionary<string, long?> versions = [];
    private readonly string original;

    /// <summary>Makes HAProxy's files managed, and creates both versions.</summary>
    internal Releases(Laboratory lab)
    {
        var client = new LoadBalancerClient(lab.S1);
        original = lab.S1.Read(HaproxyFile);
        client.WaitUntilCurrent(lab.Nodes.Count);
        client.Complete(client.Start(new FileRequest { Action = FileAction.Add, Path = HaproxyFile }));
        foreach (var color in (string[])[Blue, Green])
        {
            client.Complete(client.Start(Put(MapFile, Map(color))));
            var watch = Stopwatch.StartNew();
            versions[color] = client.Complete(client.Start(Put(HaproxyFile, Configuration(color)))).Version;
            RolloutDuration = watch.Elapsed;
        }
    }

    /// <summary>How long an undisturbed rollout takes on this cluster.</summary>
    internal TimeSpan RolloutDuration { get; }

    internal string Current { get; private set; } = Green;

    internal string Next => Current == Blue ? Green : Blue;

    /// <summary>The change to <see cref="Next"/>. It is a rollback, which replaces both files at once.</summary>
    internal FileRequest ValidChange =>
        new() { Action = FileAction.Rollback, Set = HaproxySet, Version = versions[Next] };

    /// <summary>A change with an error in <see cref="InvalidLine"/>.</summary>
    internal FileRequest InvalidChange => Put(HaproxyFile, Configuration(Next) + "    no-such-keyword\n");

    internal int InvalidLine => Configuration(Next).AsSpan().Count('\n') + 1;

    /// <summary>The header of an HAProxy that has loaded both files in one color.</summary>
    internal static string Header(string color) => $"{color}/{color}";

    /// <summary>The color of the files on a node's disk; null if they are not one whole version.</summary>
    internal string? OnDisk(LabNode node) => versions.Keys.FirstOrDefault(color =>
        node.Read(HaproxyFile) == Configuration(color) && node.Read(MapFile) == Map(color));

    /// <summary>Records the version on which the cluster has converged.</summary>
    internal void SetCurrent(string color, long version) => (Current, versions[color]) = (color, version);

    private static string Map(string color) => $"color {color}\n";

    private static FileRequest Put(string path, string content) =>
        new() { Action = FileAction.Put, Path = path, Content = Encoding.UTF8.GetBytes(content) };

    private string Configuration(string color) => string.Join('\n', original.Split('\n').Select(line =>
        line.StartsWith("frontend ", StringComparison.Ordinal)
            ? $"{line}\n    http-after-response set-header {SiteResponse.ReleaseHeader} "
                + $"{color}/%[str(color),map({MapFile})]"
            : line));
}
