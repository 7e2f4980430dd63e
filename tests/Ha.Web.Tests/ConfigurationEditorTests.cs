using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>The JSON editor with unusual text, and when the version changes.</summary>
public sealed class ConfigurationEditorTests(Browser browser, DashboardSite site) : ConfigurationScenario(browser, site)
{
    private const string Editor = "/configuration?view=json";

    [Fact]
    public async Task TextOverTheLimitOrEmpty_IsReported_AndThePageKeepsWorking()
    {
        First.OnCheck = Second.OnCheck = _ => new ConfigurationCheck
        {
            Remarks = [new("", IsMistake: true, "it is not JSON", "correct it")], Differences = [],
        };
        await StartAsync(Editor);

        await PasteAsync(new string(' ', 1000) + "\n", times: 4400);
        await Expect(".notice").ToContainTextAsync("4 MiB");

        await Page.Keyboard.PressAsync("Control+a");
        await Page.Keyboard.PressAsync("Delete");
        await Expect(".remark").ToContainTextAsync("it is not JSON");
    }

    [Fact]
    public async Task SyntaxAndValidationErrors_AreAtTheirLines()
    {
        Configure("2.0", "{}");
        await StartAsync(Editor);

        await PasteAsync("{\n  \"options\": {\n    \"batchLimit\": 1,,\n  }\n}");
        await Expect(".cm-error-line").ToContainTextAsync("batchLimit");
        await Expect(".remark button").ToHaveAttributeAsync("data-line", "3");

        await PasteAsync("""
            { "resources": [
              { "id": "a", "type": "lsb:a" },
              { "id": "b", "type": "builtin:vip",
                "parameters": { "address": "nowhere" } }
            ] }
            """);
        await Expect(".remark button").ToHaveAttributeAsync("data-line", "4");
        await Expect(".cm-error-line").ToContainTextAsync("nowhere");
        await Page.ClickAsync(".remark button");
        await Expect(".cm-lineNumbers .cm-activeLineGutter").ToHaveTextAsync("4");
    }

    [Fact]
    public async Task NamesAndValues_AreCompletedFromTheSchema()
    {
        Configure("2.0", "{}");
        await StartAsync(Editor);
        await Page.PressAsync(".cm-content", "Control+End");
        await Page.Keyboard.PressAsync("ArrowLeft");

        foreach (var (typed, name) in new[] { ("\"opt", "options"), ("noQ", "noQuorumPolicy"), ("\"fr", "freeze") })
        {
            await Page.Keyboard.TypeAsync(typed);
            await Expect(".cm-tooltip-autocomplete [aria-selected]").ToHaveTextAsync(name);
            if (name == "noQuorumPolicy") await Page.TakePicturesAsync("configuration completion");
            await Page.Locator(".cm-tooltip-autocomplete [aria-selected]").ClickAsync();
        }

        await Expect(".cm-line").ToHaveTextAsync("""{"options": {"noQuorumPolicy": "freeze"}}""");
    }

    [Fact]
    public async Task OwnRollback_NamesTheResourcesThatStop_AndShowsTheNewVersion()
    {
        var operation = SampleCluster.Operation("op-4", CommandState.Succeeded, DateTimeOffset.UtcNow)
            with { Kind = CommandKind.RollBack };
        Answer(_ => FakeApi.Accepted(operation with { State = CommandState.Running }));
        var page = await OpenAsync("/configuration?view=versions");

        await page.GetByText("Version 1.0 anna").ClickAsync();
        await page.Locator(".fold button").ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog);
        await Assertions.Expect(dialog).ToContainTextAsync("192.168.1.100/24/eth0:0, haproxy");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Roll back to 1.0" }).ClickAsync();
        await Assertions.Expect(dialog).ToBeHiddenAsync();
        await ActivateEmptyVersionAsync(operation);

        await Assertions.Expect(page.Locator(".operation-list > li").First).ToContainTextAsync("3.0");
    }

    [Fact]
    public async Task AppliedTextThatOmitsARunningResource_NamesIt()
    {
        First.OnCheck = Second.OnCheck =
            _ => new ConfigurationCheck { Remarks = [], Differences = [new("/resources/1", "{}", null)] };
        await StartAsync(Editor);

        await PasteAsync("""{"resources":[{"id":"192.168.1.100/24/eth0:0"}]}""");
        await Page.ClickAsync("#apply-document");

        await Expect("#change .effects").ToContainTextAsync("haproxy");
    }

    [Fact]
    public async Task ChangeByAnotherUser_KeepsTheEditsUntilItIsLoaded()
    {
        await StartAsync(Editor);
        await PasteAsync("""{"edited":1}""");

        await ActivateEmptyVersionAsync();
        var load = Page.Locator("[aria-labelledby=editor-title] .notice button");
        await Assertions.Expect(load).ToBeVisibleAsync();
        await Expect(".cm-content").ToHaveTextAsync("""{"edited":1}""");
        await load.ClickAsync();

        await Expect(".cm-content").ToHaveTextAsync("{}");
    }

    private Task ActivateEmptyVersionAsync(params ImmutableArray<CommandSnapshot> operations)
    {
        First.Configuration = Second.Configuration = ("3.0", "{}");
        return ShowAsync(SampleCluster.AtRest("s1", DateTimeOffset.UtcNow) with
        {
            ConfigurationVersion = "3.0", Operations = operations,
        });
    }
}
