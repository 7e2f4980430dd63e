using System.Text.Json.Nodes;
using Ha.Web.Model;

namespace Ha.Web.Tests;

/// <summary>A browser test of the configuration, against the real validator.</summary>
public abstract class ConfigurationScenario(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    private protected void Configure(string version, string document, params SimulatedStep[] steps)
    {
        First.Configuration = Second.Configuration = (version, document);
        First.OnCheck = Second.OnCheck = text =>
            SampleConfigurations.Check(document, text) with { Simulation = SampleConfigurations.Simulation(steps) };
        Answer(_ => FakeApi.Accepted(SampleCluster.Operation("s1/4", CommandState.Running, DateTimeOffset.UtcNow)));
    }

    /// <summary>Replaces the text of the JSON editor.</summary>
    private protected async Task PasteAsync(string text, int times = 1)
    {
        await Page.PressAsync(".cm-content", "Control+a");
        await Page.Locator(".cm-content").EvaluateAsync("""
            (editor, { text, times }) => {
              const clipboardData = new DataTransfer();
              clipboardData.setData("text/plain", text.repeat(times));
              editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
            }
            """, new { text, times });
    }

    /// <summary>Confirms the open dialog, and returns the configuration that it sent.</summary>
    private protected async Task<ConfigurationTree> ConfirmAsync()
    {
        await Page.ClickAsync("#change-apply");
        await Expect("#change-operation").ToHaveAttributeAsync("data-state", "succeeded");
        await Page.ClickAsync("#change-close");
        await Expect("#change").ToHaveCountAsync(0);
        return new(JsonObject.Create(Commands[^1].Body)!);
    }
}
