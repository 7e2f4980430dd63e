using System.Net;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Running;
using Ha.Tests;
using Microsoft.Playwright;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// The reference cluster with API and dashboard on both nodes, and a browser that reaches whichever dashboard
/// answers.
/// </summary>
public sealed class DashboardScene : IAsyncDisposable
{
    internal const string Token = "ha_0123456789abcdef0123456789abcdef01234567";
    private const string TokenFile = "/etc/ha.d/api-token";
    private const string KeyFolder = "/var/lib/ha-appliance/web/keys";
    private const int LimitMs = 120_000;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(120);

    private readonly PortForward forward;
    private readonly Uri address;
    private IPlaywright? playwright;
    private IBrowser? browser;

    private DashboardScene(TimerProfile timers, Action<HaNode> prepare)
    {
        Cluster = new ReferenceCluster(timers);
        foreach (var node in Cluster.Nodes)
        {
            prepare(node);
        }

        Cluster.StartAndServe();
        foreach (var node in Cluster.Nodes)
        {
            StartFrontEnds(node);
        }

        forward = new PortForward(0, Cluster.Lab.Client.Namespace, [.. Cluster.Nodes.Select(node =>
            new IPEndPoint(IPAddress.Parse(node.Node.Address), HaNode.WebPort))]);
        address = new Uri($"http://127.0.0.1:{forward.Port}/");
    }

    public ReferenceCluster Cluster { get; }

    /// <param name="timers">Times of ha.cf; null: a dead node is noticed quickly.</param>
    /// <param name="prepare">Changes a node before its agent's first start.</param>
    public static async Task<DashboardScene> OpenAsync(TimerProfile? timers = null, Action<HaNode>? prepare = null)
    {
        var scene = new DashboardScene(timers ?? ClusterScenario.Quick, prepare ?? (static _ => { }));
        scene.playwright = await Playwright.CreateAsync();
        scene.browser = await Chromium.LaunchAsync(scene.playwright);
        Assertions.SetDefaultExpectTimeout(LimitMs);
        return scene;
    }

    /// <summary>Signs in and waits until the page answers to clicks.</summary>
    public async Task<IPage> SignInAsync()
    {
        var context = await browser!.NewContextAsync(new BrowserNewContextOptions
        {
            ViewportSize = new ViewportSize { Width = 1280, Height = 900 },
            TimezoneId = "UTC",
        });
        context.SetDefaultTimeout(LimitMs);
        var page = await context.NewPageAsync();
        await page.GotoAsync(address.AbsoluteUri);
        await page.GetByLabel("API token").FillAsync(Token);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        try
        {
            await page.Locator("button:enabled", new() { HasText = "standby …" }).First.WaitForAsync();
        }
        catch (TimeoutException late)
        {
            throw new TimeoutException($"{late.Message}\n{await page.InnerTextAsync("body")}\n" + string.Join('\n',
                Cluster.Nodes.Select(node => $"{node.Node.Name}:\n{node.Api?.Output}\n{node.Web?.Output}")), late);
        }

        return page;
    }

    public async ValueTask DisposeAsync()
    {
        if (browser is not null)
        {
            await browser.DisposeAsync();
        }

        playwright?.Dispose();
        forward.Dispose();
        Cluster.Dispose();
    }

    /// <summary>
    /// The dashboards share token and cookie keys: who is signed in on one is signed in on the other.
    /// </summary>
    private void StartFrontEnds(HaNode node)
    {
        node.Node.Write(TokenFile, Token + "\n", ClusterFiles.SecretMode);
        node.StartApi(TokenFile);
        if (node == Cluster.S2)
        {
            var keys = Cluster.S1.Node.PathOf(KeyFolder);
            LabClock.WaitUntil(
                () => Directory.Exists(keys) && Directory.EnumerateFiles(keys, "*.xml").Any(),
                WaitTimeout,
                () => $"the dashboard of s1 made no keys:\n{Cluster.S1.Web?.Output}");
            node.Node.CopyFolderFrom(Cluster.S1.Node, KeyFolder);
        }

        node.StartWeb();
        LabClock.WaitUntil(() => Answers(node.Node), WaitTimeout,
            () => $"the dashboard of {node.Node.Name} does not answer:\n{node.Web?.Output}\n{node.Api?.Output}");
    }

    private static bool Answers(LabNode node) =>
        node.Try("bash", "-c", $"exec 3<>/dev/tcp/{node.Address}/{HaNode.WebPort}").ExitCode == 0
        && node.Try("bash", "-c", $"exec 3<>/dev/tcp/{node.Address}/{HaNode.ApiPort}").ExitCode == 0;
}
