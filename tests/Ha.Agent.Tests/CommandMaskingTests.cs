using System.Text.Json.Nodes;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.LoadBalancer;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using Ha.Tests;

namespace Ha.Agent.Tests;

/// <summary>The command line, the events and the log show a value only if it is known to be safe.</summary>
public sealed class CommandMaskingTests
{
    [Theory]
    [InlineData("config show")]
    [InlineData("config diff 1.0")]
    [InlineData("config diff 1.0 --json")]
    [InlineData("config conflicts")]
    [InlineData("config conflicts --json")]
    [InlineData("service show a")]
    [InlineData("service show a --json")]
    [InlineData("service list --json")]
    [InlineData("access-list list --json")]
    [InlineData("files list")]
    [InlineData("files list --json")]
    [InlineData("files diff")]
    [InlineData("files put /etc/a /dev/null --dry-run --json")]
    public async Task Output_HasCanariesOnlyOnRequest(string command)
    {
        var canaries = new Canaries(command.Length);
        await using var agent = new ScriptedAgent(ReplyWith(canaries));

        var (masked, clear) = (agent.Run(command), agent.Run($"{command} --secrets"));

        Assert.True((masked.Code, clear.Code) == (0, 0), masked.Error + clear.Error);
        Assert.Empty(canaries.In(masked.Output + masked.Error));
        Assert.NotEmpty(canaries.In(clear.Output));
    }

    [Fact]
    public void DryRunOfAService_ShowsWhichValueChanges_ButNotTheValue()
    {
        using var cluster = new ServiceCluster();
        var site = ServiceCluster.Site("a") with
        {
            RequestHeaders = [new() { Name = "X-A", Value = "kanarOld" }], BackendLines = ["# kanarLine", "retries 7"],
            Check = new() { Type = ServerCheckType.Http, Path = "/health?token=kanarQuery" },
        };
        cluster.Put(site);
        var request = new ServiceRequest
        {
            Action = ServiceAction.Put, Preview = true,
            Service = site with { RequestHeaders = [new() { Name = "X-A", Value = "kanarNew" }] },
        };

        var masked = cluster.Send(request).Preview!;
        var clear = cluster.Send(request with { WithSecrets = true }).Preview!;

        Assert.DoesNotMatch(Canaries.Marker, masked.Generated + string.Concat(masked.Lines));
        Assert.Contains("retries 7", masked.Generated, StringComparison.Ordinal);
        Assert.Contains("kanarNew", clear.Generated, StringComparison.Ordinal);
        Assert.Equal(clear.Lines.Select(static line => (line.Before, line.After)),
            masked.Lines.Select(static line => (line.Before, line.After)));
    }

    [Fact]
    public void EditedServiceWithMasks_KeepsItsValues()
    {
        using var cluster = new ServiceCluster();
        cluster.Put(ServiceCluster.Site("a") with { BackendLines = ["# one", "retries 7", "# two"] });
        var shown = HiddenSecrets.HideAll(cluster.Document.Services[0], HaJson.Default.ServiceDefinition);

        cluster.Put(shown with { BackendLines = shown.BackendLines.Insert(0, "# new") });

        Assert.Equal<string>(["# new", "# one", "retries 7", "# two"], cluster.Document.Services[0].BackendLines);
        Assert.NotNull(cluster.TryPut(shown));
    }

    [Fact]
    public void MaskedQuery_KeepsItsValue_ButNotForAnotherPath()
    {
        using var cluster = new ServiceCluster();
        ServerCheck check = new() { Type = ServerCheckType.Http, Path = "/health?token=kanar" };
        cluster.Put(ServiceCluster.Site("a") with { Check = check });
        var shown = ServiceMasks.Hide(cluster.Document.Services[0]);

        cluster.Put(shown with { Compression = true });

        Assert.Equal(("/health?***", check), (shown.Check!.Path, cluster.Document.Services[0].Check));
        Assert.NotNull(cluster.TryPut(shown with { Check = check with { Path = "/other?***" } }));
    }

    [Theory]
    [InlineData("stats auth admin hunter", "[/etc/a.cfg:3] : 'stats auth' rejects 'hunter'", "'hunter'", "'***'")]
    [InlineData("set-var(a) str(pw.4711)", "bad <str(pw.4711)> in /etc/a.cfg:3", "<str(pw.4711)>", "<***(***)>")]
    [InlineData("  \"key\": Kanar123,", "error near Kanar123, in the key", "Kanar123", "***")]
    [InlineData("balanse first", "unknown keyword 'balanse' in 'backend' section", "balanse", "balanse")]
    [InlineData("bind :1 ssl crt /etc/a.pem", "unable to load '/etc/a.pem'", "/etc/a.pem", "/etc/a.pem")]
    public void ValidatorOutput_LosesWhatItQuotes(string line, string output, string quoted, string shown) =>
        Assert.Equal(output.Replace(quoted, shown, StringComparison.Ordinal), ProgramOutput.Mask(output, [line]));

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void RunningAgent_ShowsAndLogsNoCanary_AndMasksKeepTheirValues()
    {
        using var node = new LonelyNode();
        var agent = node.Start();
        node.WaitUntilItAnswers(agent);
        node.WaitForEvent(EventKind.ViewInstalled);
        var (file, talker) = (Path.Combine(node.Root, "new.json"), Path.Combine(node.Root, "talker"));
        File.WriteAllText(talker, """
            #!/bin/sh
            case "$*" in *stop) exit 0 ;; *monitor) exit 7 ;;
            *.json) sed -i 's/"options": {/& "batchLimit": 7,/' "$1"; exit ;; esac
            echo "denied $* $OCF_RESKEY_dsn"; exit 1

            """);
        File.SetUnixFileMode(talker, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        var document = $$$"""
            { "options": { "noQuorumPolicy": "ignore" },
              "resources": [{ "id": "db::kanarId", "type": "exec:{{{talker}}}", "arguments": ["kanarArgument"],
                "parameters": { "dsn": "postgres://a:kanarDsn@db/shop" } }],
              "checks": [
                { "id": "run", "type": "exec", "fall": 1, "parameters": { "command": "{{{talker}}} -p kanarCheck" } },
                { "id": "web", "type": "http", "fall": 1,
                  "parameters": { "url": "http://127.0.0.1:{{{LoopbackPort.Free()}}}/a?token=kanarQuery" } }] }
            """;
        List<string> outputs = [];
        Reject(document.Replace("http://", "http://a:kanarUser@", StringComparison.Ordinal));
        Reject(document.Replace("kanarArgument", @"kanar\u0001", StringComparison.Ordinal));
        Reject(document.Replace("\"kanarArgument\"", "nkanarSyntax", StringComparison.Ordinal));
        File.WriteAllText(file, document);
        outputs.Add($"{node.Ask("config", "set", file, "--expect", "1.0", "--wait")}");
        node.WaitForLog("denied *** start");
        node.WaitForLog("denied -p ***");
        var stored = Stored();

        File.WriteAllText(file, Ask("config", "show"));
        Ask("config", "check", file);
        var state = Path.Combine(node.Root, "state.json");
        Ask("simulate", "--config", file, "--save-state", state);
        outputs.Add(File.ReadAllText(state));
        Assert.Contains("db::***", Ask("simulate", "--state", state, "--config", file), StringComparison.Ordinal);
        Assert.Contains("denied ***", Ask("results", "db::kanarId"), StringComparison.Ordinal);
        Assert.Contains("db::kanarId", node.Ask("resources", "--secrets").Output, StringComparison.Ordinal);
        outputs.Add($"{node.Ask("config", "set", file, "--wait")}");
        outputs.Add($"{node.Answer("y\n", talker, "config", "edit", "--wait")}");
        Assert.Contains("\"batchLimit\": 7", Ask("config", "show"), StringComparison.Ordinal);
        Assert.Equal(stored, Stored());
        Reject(File.ReadAllText(file).Replace("\"db::***\"", "\"renamed\"", StringComparison.Ordinal));

        foreach (var command in (string[])
            ["status", "resources", "results", "events", "incidents", "config history", "config diff 1.0"])
            outputs.AddRange([$"{node.Ask(command.Split(' '))}", $"{node.Ask([.. command.Split(' '), "--json"])}"]);
        Assert.Equal(0, LonelyNode.Terminate(agent));
        outputs.Add(File.ReadAllText(Path.Combine(node.Root, "ha-log")));
        // The journal is state, in which an id identifies its resource.
        outputs.AddRange(Directory.GetFiles(Path.Combine(node.StateDirectory, "journal"))
            .Select(static path => File.ReadAllText(path).Replace("db::kanarId", "", StringComparison.Ordinal)));
        Assert.Contains("kanarDsn", stored, StringComparison.Ordinal);
        Assert.DoesNotContain(outputs.SelectMany(static output => output.Split('\n')),
            static line => line.Contains(Canaries.Marker, StringComparison.Ordinal));

        string Stored()
        {
            var shown = JsonNode.Parse(node.Ask("config", "show", "--secrets").Output)!;
            return $"{shown["resources"]}{shown["checks"]}";
        }

        string Ask(params string[] arguments)
        {
            var (code, output, error) = node.Ask(arguments);
            Assert.True(code == 0, output + error);
            outputs.Add(output + error);
            return output;
        }

        void Reject(string text)
        {
            File.WriteAllText(file, text);
            var result = node.Ask("config", "set", file, "--expect", ActiveVersion(), "--wait");
            Assert.True(result.Code is 4 or 6, $"{result}");
            outputs.Add($"{result}");
        }

        string ActiveVersion() => node.WaitUntilItAnswers(agent).ConfigurationVersion!;
    }

    private static ControlReply ReplyWith(Canaries canaries)
    {
        var (document, appliance) = (ConfigurationText.Read(canaries.Configuration), canaries.Document);
        var other = ConfigurationText.Read(new Canaries(0).Configuration);
        // Whole objects that are added, and single values that change.
        List<ConfigurationDifference> changes = [.. ((ConfigurationDocument[])[new(), other])
            .SelectMany(old => ConfigurationDiff.Between(old, document, withSecrets: true))
            .Select(static change => new ConfigurationDifference(change.Pointer, change.Old, change.New))];
        var set = appliance.FileSets!.Value[0];
        return new()
        {
            Id = 0, Differences = [.. changes], Conflicts = [new("resources/a", "s1", "s2", [.. changes])],
            Configuration = new()
            {
                Version = "1.0", Hash = "", Actor = "", At = default, Reason = "", Document = canaries.Configuration,
            },
            Services = [new() { Service = document.Services[0], Tag = "", Resource = "a", Backend = "a" }],
            AccessLists = [new() { List = document.AccessLists[0], Tag = "" }],
            Files = new()
            {
                Sets = [new() { Name = "a", Version = 0, Definition = new() { Reload = set.Reload } }],
                Differences = [new() { Path = "/etc/a", Lines = [new(null, 1, appliance.Files!.Value[0].Content!)] }],
            },
        };
    }
}
