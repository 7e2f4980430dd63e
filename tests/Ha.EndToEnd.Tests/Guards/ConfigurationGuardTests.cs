using System.Net;
using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests.Guards;

/// <summary>What comes in as configuration, by documents, programs, files and words.</summary>
public sealed class ConfigurationGuardTests(GuardedScene scene, ITestOutputHelper output) : IClassFixture<GuardedScene>
{
    private const UnixFileMode Program = (UnixFileMode)0b111_101_101;

    [Fact]
    public Task LargestInvalidConfigurations_AreRejected_AndChangeNothing() => scene.HoldsAsync(output, async () =>
    {
        foreach (var node in new[] { scene.S1, scene.S2 })
        {
            using var api = scene.Lab.Client.ToApi(node, GuardedScene.Token);
            // The last one is within the limits, so all of it is judged.
            foreach (var (resources, parameters) in new[] { (1, 250_000), (1_900, 100), (4_000, 20), (1_900, 48) })
            {
                var version = node.Snapshot!.ConfigurationVersion;
                using var response = await api.PutConfigurationAsync(Unknown(resources, parameters), version);
                var received = await response.Content.ReadAsStringAsync();
                Assert.True(response.StatusCode == HttpStatusCode.UnprocessableEntity, received);
                Assert.Contains("/problems/invalid-configuration", received, StringComparison.Ordinal);
                Assert.Equal(version, node.Snapshot!.ConfigurationVersion);
            }
        }
    });

    [Fact]
    public Task LargeDocument_IsEvaluatedByBothNodes_AndAdopted() => scene.HoldsAsync(output, async () =>
    {
        var before = scene.S1.Cli("config", "show").Output;
        var document = JsonNode.Parse(before)!;
        var group = document["groups"]![0]!["id"]!.GetValue<string>();
        var locations = document["locations"] as JsonArray ?? [];
        document["locations"] = locations;
        while (locations.Count < 2000)
        {
            locations.Add(new JsonObject
            {
                ["id"] = $"{locations.Count}-{new string('x', 500)}",
                ["resource"] = group, ["node"] = "s1", ["score"] = 0,
            });
        }

        // Given to the one that does not coordinate, it goes to the other one and comes back.
        var other = scene.S1.Snapshot!.View!.Coordinator == "s1" ? scene.S2 : scene.S1;
        await scene.ConfigureAsync(other, document.ToJsonString());
        await scene.ConfigureAsync(scene.S1, before);
    });

    [Theory]
    [InlineData("../x")]
    [InlineData("web/../../x")]
    public Task IdWithPathTraversal_IsRejected_ByTheApiAndTheCommandLine(string id) => scene.HoldsAsync(output,
        async () =>
        {
            var document = $$"""{"resources":[{"id":"{{id}}","type":"ocf:heartbeat:Dummy"}]}""";
            using var api = scene.Lab.Client.ToApi(scene.S1, GuardedScene.Token);
            using var response = await api.PutConfigurationAsync(document, scene.S1.Snapshot!.ConfigurationVersion);
            scene.S1.Node.Write("/run/odd.json", document);
            var typed = scene.S1.Cli("config", "set", "/run/odd.json", "--force",
                "--expect", scene.S1.Snapshot!.ConfigurationVersion!);

            Assert.Equal(HttpStatusCode.UnprocessableEntity, response.StatusCode);
            Assert.Equal(6, typed.ExitCode);
            Assert.All([await response.Content.ReadAsStringAsync(), typed.Error], static received =>
                Assert.Contains("`.` and `..`", received, StringComparison.Ordinal));
        });

    [Fact]
    public Task ProgramOrHookOfAnOrdinaryUser_IsNotRun() => scene.HoldsAsync(output, async () =>
    {
        foreach (var node in new[] { scene.S1, scene.S2 })
        {
            node.Node.Write("/etc/his/run", "#!/bin/sh\ntouch /run/his-program-ran\n", Program);
            node.Node.Write("/etc/ha.d/hooks.d/his", "#!/bin/sh\ntouch /run/his-hook-ran\n", Program);
            node.Node.Run("chown", "nobody", "/etc/his/run", "/etc/ha.d/hooks.d/his");
        }

        var before = scene.S1.Cli("config", "show").Output;
        var document = JsonNode.Parse(before)!;
        document["resources"]!.AsArray().Add(new JsonObject { ["id"] = "his", ["type"] = "exec:/etc/his/run" });
        using var api = scene.Lab.Client.ToApi(scene.S1, GuardedScene.Token);
        using var response = await api.PutConfigurationAsync(
            document.ToJsonString(), scene.S1.Snapshot!.ConfigurationVersion);
        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);

        GuardedScene.WaitUntil(() => scene.S1.Saw(EventKind.OperationFailed,
            one => one.Sentence.Contains("chown root /etc/his/run", StringComparison.Ordinal)), "nobody says why");
        GuardedScene.WaitUntil(() => scene.S1.Saw(EventKind.HookFailed,
            one => one.Sentence.Contains("chown root /etc/ha.d/hooks.d/his", StringComparison.Ordinal)),
            "the hook is not named");
        foreach (var node in new[] { scene.S1, scene.S2 }) node.Node.Run("rm", "/etc/ha.d/hooks.d/his");
        GuardedScene.WaitUntil(() => scene.S1.Snapshot is { Transition: null }, "the cluster does not come to rest");
        await scene.ConfigureAsync(scene.S1, before);
        Assert.All([scene.S1, scene.S2], static node =>
            Assert.Equal(2, node.Node.Try("ls", "/run/his-program-ran", "/run/his-hook-ran").ExitCode));
    });

    [Theory]
    [InlineData("chmod 666 /etc/ha.d/ha.cf", "chmod go-w /etc/ha.d/ha.cf")]
    [InlineData("chmod 666 /etc/ha.d/haresources", "chmod go-w /etc/ha.d/haresources")]
    [InlineData("chmod 777 /etc/ha.d/hooks.d", "chmod go-w /etc/ha.d/hooks.d")]
    [InlineData("chown nobody /etc/ha.d/authkeys", "chown root /etc/ha.d/authkeys")]
    public Task FilesThatOthersCanWrite_AreErrors_InTheCheckAndAtTheStart(string done, string mends) =>
        scene.HoldsAsync(output, () =>
        {
            var node = scene.S2.Node;
            node.Run("mkdir", "-p", "/etc/ha.d/hooks.d");
            node.Run(done.Split(' '));
            var check = scene.S2.Cli("check-config");
            // A second agent would be refused for the lock of the first one only after it has read its files.
            var start = scene.S2.Cli("run", "--foreground");
            node.Run(mends.Split(' '));

            foreach (var refused in new[] { check, start })
            {
                Assert.Equal(6, refused.ExitCode);
                Assert.Contains(mends, refused.Output + refused.Error, StringComparison.Ordinal);
            }

            Assert.DoesNotContain(mends, scene.S2.Cli("check-config").Output, StringComparison.Ordinal);
            return Task.CompletedTask;
        });

    [Fact]
    public Task ReasonWithLineBreaksAndColours_IsOnePlainLine_ForEventsHooksAndSnapshots() =>
        scene.HoldsAsync(output, () =>
        {
            scene.S1.Node.Write("/etc/ha.d/hooks.d/commandReceived/tell",
                "#!/bin/sh\nprintf '%s\\n' \"$HA_EVENT_SENTENCE\" >> /run/told\n", Program);
            const string reason = "patch\n2026-12-20 s1 info forged: \u001b[31mred\u202Eturned";
            var response = ControlClient.Command(scene.S1.Node, new OperatorCommand
            {
                Id = Guid.NewGuid().ToString("N"), Kind = CommandKind.Cleanup, Actor = "anna\nbob", Reason = reason,
            });
            Assert.Null(response.Rejection);

            GuardedScene.WaitUntil(() => scene.S1.Node.Read("/run/told").Contains("turned", StringComparison.Ordinal),
                "the hook is not called");
            var reported = Assert.Single(
                scene.S1.Node.Read("/run/told").Split('\n', StringSplitOptions.RemoveEmptyEntries));
            var listed = scene.S1.Cli("events", "--verbose").Output.Split('\n');
            Assert.Contains(listed, static line => line.Contains("turned", StringComparison.Ordinal));
            Assert.DoesNotContain(listed,
                static line => line.StartsWith("2026-12-20 s1 info", StringComparison.Ordinal));
            Assert.All([reported, .. listed, scene.S1.Snapshot!.Operations[0].Reason], static line =>
                Assert.DoesNotContain(line, static one => char.IsControl(one) || one == '\u202E'));
            scene.S1.Node.Run("rm", "-r", "/etc/ha.d/hooks.d/commandReceived");
            return Task.CompletedTask;
        });

    private static string Unknown(int resources, int parameters)
    {
        var members = string.Join(',', Enumerable.Range(0, parameters).Select(static i => $"\"p{i}\":\"\""));
        return "{\"resources\":[" + string.Join(',', Enumerable.Range(0, resources).Select(i =>
            $"{{\"id\":\"r{i}\",\"type\":\"builtin:vip\",\"parameters\":{{{members}}}}}")) + "]}";
    }
}
