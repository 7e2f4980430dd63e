using Ha.Tests;
using Microsoft.Playwright;
using static Ha.Web.Tests.SampleLoadBalancer;

namespace Ha.Web.Tests;

/// <summary>Forms across a failover of the dashboard. Where a plain reload takes the same path, it stands in.</summary>
public sealed class FormRecoveryTests(Browser browser, DashboardSite site) : ConfigurationScenario(browser, site)
{
    private const string Secret = "hunter-4711";
    private const string Restored = "#recovered-input[data-forms='1']";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task Failover_RestoresTheInputWithoutSecrets_AndReportsASubmittedChange()
    {
        await StartAsync("/services/new");
        var submitting = await Page.Context.NewPageAsync();
        await submitting.GotoAsync("/services/new");
        Balancer.Rollout = Rollout(RolloutState.Running, StepState.Running);
        await ReviewServiceAsync(submitting, "blog");
        await submitting.ClickAsync("#change-apply");
        await submitting.Locator("#change-rollout").WaitForAsync();

        await Page.FillAsync("#service-id", "store");
        await Page.CheckAsync("#service-certificate-shop");
        await Page.FillAsync("#service-servers-0-address", "10.0.0.11:80");
        await Page.ClickAsync("#add-server");
        await Page.FillAsync("#service-servers-1-address", "10.0.0.12:80");
        await Page.ClickAsync("#add-server");
        await Page.GetByLabel("Remove server 1").ClickAsync();
        await Expect("[data-row=server]").ToHaveCountAsync(2);
        await Page.ClickAsync("#section-headers summary");
        await Page.ClickAsync("#add-request-header");
        await Page.FillAsync("#service-requestHeaders-0-name", "X-Key");
        await Page.FillAsync("#service-requestHeaders-0-value", Secret);
        await WatchStorageAsync();
        await Dashboard.KillAsync();
        await Page.FillAsync("#service-servers-1-address", "10.0.0.13:80"); // no server sees this
        await TakeOverAsync();

        await Expect(Restored).ToBeVisibleAsync();
        await Expect("[data-missing]").ToHaveIdAsync("service-requestHeaders-0-value");
        await AssertNoSecretWasStoredAsync();
        await AssertOutcomeAsync(submitting, "running");
        Store(Balancer.Changes.Single().As<ServiceDefinition>());
        Balancer.Changes.Clear();
        Balancer.Rollout = Rollout(RolloutState.Succeeded, StepState.Succeeded);
        await AssertOutcomeAsync(submitting, "applied");
        await Assertions.Expect(submitting.Locator("#service-id")).ToBeEmptyAsync();

        await Page.FillAsync("#service-requestHeaders-0-value", "again");
        await Page.ClickAsync("#service-review");
        var service = (await ApplyAsync()).As<ServiceDefinition>();
        Assert.Equal(("store", "192.168.1.100:443"), (service.Id, service.Listen.Single()));
        Assert.Equal(["10.0.0.12:80", "10.0.0.13:80"], service.Servers.Select(server => server.Address));
        Assert.Equal(new() { Name = "X-Key", Value = "again" }, service.RequestHeaders.Single());
    }

    [Fact]
    public async Task ConfirmationThatReachedNoServer_IsReported_AndTheInputIsRestored()
    {
        await StartAsync("/services/new");
        await Page.ClickAsync("#section-raw summary");
        await Page.FillAsync("#service-backendLines", Secret);
        await ReviewServiceAsync(Page, "blog");
        await Expect("#submission[data-sealed*=baseline]").ToHaveCountAsync(1);
        await WatchStorageAsync();
        Dashboard.Freeze();
        await Page.ClickAsync("#change-apply");
        await Dashboard.KillAsync();
        await TakeOverAsync();

        await AssertOutcomeAsync(Page, "notReceived");
        await Expect(Restored).ToBeVisibleAsync();
        await Expect("#service-id").ToHaveValueAsync("blog");
        await AssertNoSecretWasStoredAsync();
        await Page.TakePicturesAsync("recovery not received");
        Assert.Empty(Balancer.Changes);
    }

    [Fact]
    public async Task ChangeThatWasRolledBack_IsReported_AndItsInputCanBeDiscarded()
    {
        await StartAsync("/services/new");
        Balancer.Rollout = Rollout(RolloutState.Running, StepState.Running);
        await ReviewServiceAsync(Page, "blog");
        await Page.ClickAsync("#change-apply");
        await Page.Locator("#change-rollout").WaitForAsync();
        await Page.ReloadAsync();
        await AssertUsableAsync("recovery running", "#recovered-outcome[data-state=running]");
        Balancer.Rollout = Rollout(RolloutState.RolledBack, StepState.Failed);

        await AssertOutcomeAsync(Page, "failed");
        await AssertUsableAsync("recovery failed", Restored);
        await Expect("#service-id").ToHaveValueAsync("blog");
        await Page.ClickAsync("#recovered-discard");
        await Expect("#service-id").ToBeEmptyAsync();
        await AssertNothingIsRestoredAsync(() => Page.ReloadAsync());
    }

    [Fact]
    public async Task EditOfAServiceThatHasChanged_IsAConflict_AlsoAfterASecondReload()
    {
        await StartAsync("/services/edit?id=shop");
        await Page.FillAsync("#service-hosts", "mine.example.com");
        await Page.FillAsync("#service-servers-0-weight", "7");
        var shop = Services[0].Service;
        Balancer.Services = [Services[0] with { Tag = "t2", Service = shop with { Servers = [shop.Servers[1]] } }];
        await ReloadAsync();
        await AssertUsableAsync("recovery outdated", "#recovered-skipped");
        await ReloadAsync();

        await Page.ClickAsync("#service-review");
        await Page.ClickAsync("#form-compare");
        var change = await ApplyAsync();

        Assert.Equal("t2", change.Precondition);
        Assert.Equal("mine.example.com", change.As<ServiceDefinition>().Hosts.Single());
        Assert.Null(change.As<ServiceDefinition>().Servers.Single().Weight);
    }

    [Fact]
    public async Task InputOfAFormThatDoesNotLoad_IsKeptForTheNextReload()
    {
        await StartAsync("/services/edit?id=shop");
        await Page.FillAsync("#service-hosts", "mine.example.com");
        Balancer.Services = [];
        await ReloadAsync(forms: 0);

        Balancer.Services = Services;
        await Page.ClickAsync("#recovered-unplaced a");

        await Expect("#service-hosts").ToHaveValueAsync("mine.example.com");
    }

    [Fact]
    public async Task Draft_EndsWithCancelSuccessAndSignOut_AndStaysInItsTab()
    {
        await StartAsync("/services/new");
        await Page.FillAsync("#service-id", "blog");
        await ReloadAsync();
        Assert.Equal(0, await Page.EvaluateAsync<int>("sessionStorage.length"));
        await Page.GetByRole(AriaRole.Link, new() { Name = "Cancel" }).ClickAsync();
        await AssertNothingIsRestoredAsync(() => Page.ClickAsync("#add-service"));

        await ReviewServiceAsync(Page, "blog");
        await Page.ClickAsync("#change-apply");
        await Expect("#change-rollout").ToHaveAttributeAsync("data-state", "succeeded");
        Store(Balancer.Changes.Single().As<ServiceDefinition>());
        await Page.ReloadAsync();
        await AssertUsableAsync("recovery applied", "#recovered-outcome[data-state=applied]");
        await AssertNothingIsRestoredAsync(() => Page.ReloadAsync());

        await Page.FillAsync("#service-id", "wiki");
        await WatchStorageAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Sign out" }).ClickAsync();
        await Page.GetByLabel("API token").WaitForAsync();
        Assert.Null(await Page.EvaluateAsync<string?>("storedAtLoad"));
    }

    [Fact]
    public async Task StoredDraftThatIsDamagedOldOrForeign_IsIgnored()
    {
        await StartAsync("/services/new");
        await Page.AddInitScriptAsync("""
            const stored = sessionStorage.getItem("ha-drafts"), change = localStorage.getItem("change");
            if (stored && change) {
              sessionStorage.setItem("ha-drafts", stored.replace(/}$/, change));
            }
            """);
        string[] changes =
        [
            "", ""","format":2}""", ""","at":1}""", ""","owner":"another"}""", ""","forms":[{"name":"service"}]}""",
            ""","forms":[],"submission":"x {}"}""",
        ];
        foreach (var change in changes)
        {
            await Page.FillAsync("#service-id", "blog");
            await Page.EvaluateAsync("change => localStorage.setItem('change', change || ',')", change);
            await AssertNothingIsRestoredAsync(() => Page.ReloadAsync());
        }
    }

    [Fact]
    public async Task ConfigurationForm_RestoresFieldsThatLoadLate_AndOnlyPublicParameters()
    {
        Configure("2.0", SampleConfigurations.Setup);
        await StartAsync("/configuration/fence-device");
        await Page.FillAsync("#item-id", "bmc");
        await Page.SelectOptionAsync("select#item-agent", "fence_ipmilan");
        await Page.FillAsync("#item-parameters-ip", "10.0.0.9");
        await Page.FillAsync("#item-parameters-username", Secret);
        await Page.FillAsync("#item-parameters-password", Secret);
        await Page.FillAsync("#item-plugs-s1", "s1");
        await Expect("[data-public-value='10.0.0.9']").ToHaveCountAsync(1);
        await ReloadAsync();
        await ReloadAsync();

        await Expect("[data-missing]").ToHaveCountAsync(2);
        await AssertUsableAsync("recovery fence device", "#recovered-secrets");
        await Page.ClickAsync("#item-review");
        var device = (await ConfirmAsync()).Root["fencing"]!["devices"]![0]!;
        Assert.Equal("""{"ip":"10.0.0.9"}""", device["parameters"]!.ToJsonString());
    }

    [Fact]
    public async Task DocumentEditor_RestoresItsText_AndKeepsTheVersionThatItIsBasedOn()
    {
        Configure("2.0", SampleConfigurations.Setup);
        await StartAsync("/configuration?view=json");
        await PasteAsync(SampleConfigurations.Setup.Replace("\"5min\"", "\"7min\""));
        await Page.WaitForFunctionAsync("() => haDrafts.saveAll()");
        Configure("3.0", SampleConfigurations.Setup);
        await ReloadAsync();

        await Expect("#recovered-outdated").ToBeVisibleAsync();
        await Page.ClickAsync("#apply-document");
        var sent = await ConfirmAsync();
        Assert.Equal("7min", $"{sent.Root["resourceDefaults"]!["failureTimeout"]}");
        Assert.StartsWith("configure \"2.0\"", Commands[^1].What);
    }

    [Fact]
    public async Task FileEditor_RestoresItsText_AndDoesNotSaveAMask()
    {
        await StartAsync($"/files/edit?set=haproxy&path={MainFile}");
        await PasteAsync($"{MainText}    maxconn 9\n    stats auth a:{Secret}");
        await Page.WaitForFunctionAsync(
            "() => (haDrafts.saveAll(), sessionStorage.getItem('ha-drafts').includes('maxconn 9'))");
        await ReloadAsync();

        await AssertUsableAsync("recovery file", "#recovered-secrets");
        await Page.ClickAsync("#file-review");
        await Expect("#form-errors").ToBeVisibleAsync();
        await Page.PressAsync(".cm-content", "Control+End");
        await Page.PressAsync(".cm-content", "Control+Shift+k");
        await Page.ClickAsync("#file-review");
        Assert.Equal($"{MainText}    maxconn 9", System.Text.Encoding.UTF8.GetString((await ApplyAsync()).Body));
    }

    [Fact]
    public async Task CertificateForm_NamesItsUploadAndKeyAsMissing()
    {
        await StartAsync("/certificates/new");
        await Page.CheckAsync("#source-upload");
        await Page.FillAsync("#certificate-name", "store");
        await Page.FillAsync("#certificate-pem", Secret);
        await Page.SetInputFilesAsync("#certificate-pkcs12",
            new FilePayload { Name = $"{Secret}.p12", MimeType = "application/x-pkcs12", Buffer = [1] });
        await ReloadAsync();

        await Expect("#certificate-name").ToHaveValueAsync("store");
        await Expect("#source-upload").ToBeCheckedAsync();
        await Expect("[data-missing]").ToHaveCountAsync(2);
    }

    [Fact]
    public async Task SeveralFormsOfAPage_AreRestored_AlsoThoseThatAButtonOpens()
    {
        await StartAsync("/alerts");
        await Page.GetByLabel("Edit mail server").ClickAsync();
        await Page.GetByLabel("Host").FillAsync("mail.example.com");
        await Page.GetByLabel("Password").FillAsync(Secret);
        await Page.GetByLabel("Name", new() { Exact = true }).FillAsync("on call");
        await Page.Locator("input[type=url]").FillAsync($"https://hooks.example.com/{Secret}");
        await ReloadAsync(forms: 2);

        await Assertions.Expect(Page.GetByLabel("Host")).ToHaveValueAsync("mail.example.com");
        await Assertions.Expect(Page.GetByLabel("Name", new() { Exact = true })).ToHaveValueAsync("on call");
        await Expect("[data-missing]").ToHaveCountAsync(2);
        await AssertUsableAsync("recovery alerts", "#recovered-secrets");
    }

    [Fact]
    public async Task UsersPage_RestoresAUserATokenAndTheProvidersGroups()
    {
        await StartAsync("/people");
        await Page.GetByLabel("User name").FillAsync("anna");
        await Page.Locator("[data-draft=user] [type=password]").FillAsync(Secret);
        await Page.GetByLabel("Token name").FillAsync("deploy");
        await Page.Locator("[data-draft=token] [type=checkbox]").First.CheckAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Configure" }).ClickAsync();
        await Page.GetByLabel("Client secret").FillAsync(Secret);
        await Page.GetByText("+ Add group").ClickAsync();
        await Page.GetByLabel("Provider group").Nth(1).FillAsync("ops");
        await ReloadAsync(forms: 3);

        await Assertions.Expect(Page.GetByLabel("User name")).ToHaveValueAsync("anna");
        await Expect("[data-draft=token] :checked[type=checkbox]").ToHaveCountAsync(1);
        await Assertions.Expect(Page.GetByLabel("Provider group").Nth(1)).ToHaveValueAsync("ops");
        await Expect("#recovered-skipped").ToHaveCountAsync(0);
    }

    [Fact]
    public async Task FormThatAButtonOpens_ComesBack_AndANewJoinCommandIsNamed()
    {
        First.Settings = Second.Settings =
            new([new("s1", "shop", new(500, 2000, 12_000), ["s1", "s2"], new("/b", 0, 0))], [], []);
        Configure("2.0", SampleConfigurations.Setup);
        await StartAsync("/configuration?view=cluster");
        await Page.ClickAsync("button:text-is('Change timers')");
        await Page.FillAsync("#settings-timers-deadtimeMs", "3000");
        await ReloadAsync();
        await Expect("#settings-timers-deadtimeMs").ToHaveValueAsync("3000");

        await Page.GotoAsync("/configuration/witness");
        await Page.FillAsync("#item-address", "w1");
        await ReloadAsync();
        await AssertUsableAsync("recovery witness", "#recovered-skipped");
    }

    private static async Task ReviewServiceAsync(IPage page, string id)
    {
        await page.FillAsync("#service-id", id);
        await page.FillAsync("#service-servers-0-address", "10.0.0.11:80");
        await page.ClickAsync("#service-review");
        await page.Locator("#change-apply").WaitForAsync();
    }

    private static Task AssertOutcomeAsync(IPage page, string state) =>
        Assertions.Expect(page.Locator("#recovered-outcome")).ToHaveAttributeAsync("data-state", state);

    private void Store(ServiceDefinition service) => Balancer.Services = [Services[0] with { Service = service }];

    // The page deletes the draft as it loads, so this script reads it first.
    private async Task WatchStorageAsync() => await Page.AddInitScriptAsync("""
        window.storedAtLoad = sessionStorage.getItem("ha-drafts");
        window.allAtLoad = JSON.stringify([{ ...sessionStorage }, { ...localStorage }, document.cookie]);
        """);

    private async Task AssertNoSecretWasStoredAsync()
    {
        Assert.NotNull(await Page.EvaluateAsync<string?>("storedAtLoad"));
        Assert.DoesNotContain(Secret, await Page.EvaluateAsync<string>("allAtLoad"));
    }

    private async Task ReloadAsync(int forms = 1)
    {
        await WatchStorageAsync();
        await Page.ReloadAsync();
        await Expect("#recovered-input").ToHaveAttributeAsync("data-forms", $"{forms}");
        await AssertNoSecretWasStoredAsync();
    }

    private async Task AssertNothingIsRestoredAsync(Func<Task> load)
    {
        await load();
        await Expect("#service-review").ToBeEnabledAsync();
        await Page.WaitForFunctionAsync("() => !haDrafts.open()");
        await Expect("#service-id").ToBeEmptyAsync();
        await Expect("#recovery > *").ToHaveCountAsync(0);
    }
}
