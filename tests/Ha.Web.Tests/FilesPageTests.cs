using System.Security.Cryptography;
using System.Text;
using Microsoft.Playwright;
using static Ha.Web.Tests.SampleLoadBalancer;

namespace Ha.Web.Tests;

public sealed class FilesPageTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    private const string Editor = "/files/edit?set=haproxy&path=";

    [Fact]
    public async Task Editor_ShowsErrorsAtTheirLinesAndKeepsTheTextAfterAnEditConflict()
    {
        Balancer.Errors = [new() { Node = "s1", Path = MainFile, Line = 9, Message = "unknown keyword 'balanse'" }];
        await StartAsync(Editor + MainFile);
        await AppendAsync("# é");
        await Page.ClickAsync("#file-review");
        await Expect(".cm-error-line").ToHaveTextAsync("balanse roundrobin");
        await AssertUsableAsync("editor", ".cm-error-message");

        (Balancer.Errors, Balancer.Rejection) = ([], FakeApi.Problem(412, "Outdated", ""));
        await Page.ClickAsync("#file-review");
        await Page.ClickAsync("#change-apply");
        await Page.ClickAsync("#form-compare");
        Balancer.Rejection = null;

        var change = await ApplyAsync();
        Assert.Equal((MainText + "# é", "b"), (Encoding.UTF8.GetString(change.Body), change.Precondition));
    }

    [Fact]
    public async Task FileAtTheSizeLimit_IsSavedWithItsLineBreaksAndCannotGrow()
    {
        var lines = string.Concat(Enumerable.Repeat(new string('#', 62) + "\r\n", FileSet.MaxFileBytes / 64));
        Balancer.Content = Encoding.UTF8.GetBytes(lines[1..]);
        await StartAsync(Editor + MainFile);
        await AppendAsync("x");
        await Page.ClickAsync("#file-review");

        var change = await ApplyAsync();
        Assert.Equal(lines[1..] + "x", Encoding.UTF8.GetString(change.Body));
        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(Balancer.Content)), change.Precondition);

        await AppendAsync("y");
        await Page.ClickAsync("#file-review");
        await Expect("#form-errors").ToBeVisibleAsync();
    }

    [Fact]
    public async Task GeneratedFileIsReadOnly_AndASecretIsOnlyReplaced()
    {
        byte[] binary = [0, 0xff, 13, 10];
        await StartAsync(Editor + GeneratedFile);
        await Expect(".cm-content").ToHaveAttributeAsync("aria-readonly", "true");
        await Expect("#file-review").ToHaveCountAsync(0);

        await Page.GotoAsync(Editor + KeyFile);
        await Page.ClickAsync("#file-review");
        await Expect("#file-upload-error").ToBeVisibleAsync();
        await Page.SetInputFilesAsync("#file-upload",
            new FilePayload { Name = "key", MimeType = "application/octet-stream", Buffer = binary });
        await Page.ClickAsync("#file-review");

        Assert.Equal(binary, (await ApplyAsync()).Body);
    }

    [Fact]
    public async Task List_ResolvesDriftRollsBackAndAddsFiles()
    {
        var drifted = Set.Nodes[1] with { State = FileSetState.Drifted, Drifted = [MainFile] };
        Balancer.Sets = [Set with { Nodes = [Set.Nodes[0], drifted], Conflict = History[1] }];
        await StartAsync("/files");
        await AssertUsableAsync("files", "#drift .added");

        var file = new FileChangeRequest { Set = "haproxy", Path = MainFile };
        foreach (var (button, route, body) in new[]
        {
            ("[data-action=adopt]", "files/adopt", file with { Node = "s2" }),
            ("[data-action=overwrite]", "files/overwrite", file),
            ("#conflict-keep", "files/overwrite", file with { Path = null }),
            ("#conflict-switch", "files/rollback", file with { Path = null, Version = History[1].Version }),
            ("[data-action=rollback]", "files/rollback", file with { Path = null, Version = 2 }),
            ("[data-unmanaged] button", "files", file with { Path = Set.Unmanaged[0], Node = "s1" }),
        })
        {
            await Page.ClickAsync(button);
            var change = await ApplyAsync();
            Assert.Equal(($"POST /api/v1/{route}", body), (change.Request, change.As<FileChangeRequest>()));
        }

        Balancer.Difference = Difference with { Origin = FileOrigin.Services };
        await Page.ClickAsync("[data-action=rollback]");
        await AssertUsableAsync("files rollback without effect", "#no-rollback a[href*=versions]");
        await Expect("#change").ToHaveCountAsync(0);

        First.Caller = Second.Caller = new Caller("carla", [Right.Read]);
        await Expect("[data-action], [data-file] a, .compared-lines").ToHaveCountAsync(0);
    }

    [Fact]
    public async Task AnotherService_IsDefinedWithItsCommands()
    {
        await StartAsync("/files/add");
        await AssertUsableAsync("file set form", "#files-set");
        await Page.FillAsync("#files-set", "nginx");
        await Page.FillAsync("#files-path", "/etc/nginx");
        await Page.FillAsync("#files-definition-directories", "/etc/nginx");
        await Page.FillAsync("#files-definition-validate", "/usr/sbin/nginx\n-tg\npid a;");
        await Page.FillAsync("#files-definition-reload", "/bin/true");
        await Page.ClickAsync("#files-save");

        var definition = (await ApplyAsync()).As<FileChangeRequest>().Definition!;
        Assert.Equal(["/usr/sbin/nginx", "-tg", "pid a;"], definition.Validate.ToList());
        Assert.Null(definition.Resource);
    }

    private async Task AppendAsync(string text)
    {
        await Page.PressAsync(".cm-content", "Control+End");
        await Page.Keyboard.InsertTextAsync(text);
    }
}
