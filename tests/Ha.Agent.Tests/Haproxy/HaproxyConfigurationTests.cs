using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>The configuration of a real HAProxy is checked before it is used, and again and again.</summary>
public sealed class HaproxyConfigurationTests : IDisposable
{
    private readonly HaproxyBench bench = new();

    public void Dispose() => bench.Dispose();

    [Theory]
    [InlineData("nonsense", "unknown keyword 'nonsense' in 'frontend' section")]
    [InlineData("bind 127.0.0.1:8443 ssl crt /etc/no-such.pem", "/etc/no-such.pem")]
    public void Broken_ItIsNotStarted_AndTheFirstErrorIsReportedWithItsLine(string line, string problem)
    {
        bench.WriteConfiguration(more: line);

        var start = bench.Run(OperationKind.Start);

        Assert.Equal(OperationOutcome.Failed, start.Outcome);
        Assert.Contains($"haproxy -c: parsing [{bench.Config}:10]", start.Output, StringComparison.Ordinal);
        Assert.Contains(problem, start.Output, StringComparison.Ordinal);
        Assert.True(IsLine10(start.WaitsFor), $"{start.WaitsFor}");
        Assert.Empty(bench.Processes);
    }

    [Theory]
    [InlineData("[NOTICE]   (1) : haproxy version is 2.6.12\n"
        + "[ALERT]    (1) : config : parsing [/a.cfg:4] : 'bind :1' in section 'f' : "
        + "'crt-list' : unable to load certificate from file '/b.pem'.\n[ALERT]    (1) : config : Fatal.\n")]
    [InlineData("[NOTICE]   (1) : haproxy version is 3.0.11\n"
        + "[ALERT]    (1) : config : parsing [/a.cfg:4] : 'bind :1' in section 'f' : \n  "
        + "'crt-list' : unable to load certificate from file '/b.pem'.\n  more\n[ALERT]    (1) : Fatal.\n")]
    public void FirstError_IsWholeInEachVersion(string output) => Assert.Equal(
        "parsing [/a.cfg:4] : 'bind :1' in section 'f' : 'crt-list' : unable to load certificate from file '/b.pem'",
        HaproxyFilesCheck.FirstError(output));

    [Fact]
    public void WhatItLacksComes_ThoughNoFileOfItChanges_ItIsWaitedForNoLonger()
    {
        var page = bench.File("page.http");
        bench.WriteConfiguration(more: $"errorfile 500 {page}");
        bench.Await<ConditionSeen>(static one => IsLine10(one.WaitsFor), "the missing page is reported");

        File.WriteAllText(page, "HTTP/1.0 500 no\r\n\r\n");

        bench.Await<ConditionSeen>(static one => IsMet(one.WaitsFor), "the condition is met");
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
    }

    [Fact]
    public void Reloaded_EveryRequestIsAnswered_AndABrokenOneChangesNothing()
    {
        bench.Run(OperationKind.Start);
        var stop = false;
        var responses = new List<string>();
        var client = bench.Host.Run(() =>
        {
            var thread = new Thread(() =>
            {
                while (!Volatile.Read(ref stop)) responses.Add(HaproxyBench.RequestHere());
            });
            thread.Start();
            return thread;
        });
        for (var i = 1; i <= 5; i++)
        {
            bench.WriteConfiguration($"answer{i}");
            Assert.Null(bench.Reload());
            Assert.Equal($"answer{i}", bench.Request());
        }

        bench.WriteConfiguration(more: "nonsense");
        var refused = bench.Reload();
        Assert.StartsWith(HaproxyFileMessages.HaproxyReloadSkipped(bench.Config).Text.TrimEnd('.'), refused,
            StringComparison.Ordinal);
        Assert.Contains($"[{bench.Config}:10]", refused, StringComparison.Ordinal);
        Assert.Equal("answer5", bench.Request());
        Volatile.Write(ref stop, true);
        Assert.True(client.Join(TimeSpan.FromSeconds(60)));

        Assert.All(responses, static response => Assert.Matches("^(hello|answer[1-5])$", response));
        Assert.Contains("answer3", responses);
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Monitor).Outcome);
        Assert.DoesNotContain(bench.Posted, static one => one is ResourceDisturbed);
    }

    [Fact]
    public void ReloadTakesLong_TheMonitorFindsNothingWrong()
    {
        var (binary, slow, requested) = (bench.File("haproxy"), bench.File("slow"), bench.File("asked"));
        File.WriteAllText(binary, $"""
            #!/bin/sh
            [ "$1" = -c ] && while [ -e {slow} ]; do : >{requested}; sleep 0.01; done
            exec /usr/sbin/haproxy "$@"
            """ + "\n");
        File.SetUnixFileMode(binary, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        bench.Parameters["binary"] = binary;
        bench.Run(OperationKind.Start);
        File.WriteAllText(slow, "");
        string? refused = "not done";
        var anna = bench.Host.Run(() =>
        {
            var thread = new Thread(() => refused = bench.Instances.Reload(HaproxyBench.Id));
            thread.Start();
            return thread;
        });
        Wait.Until(() => File.Exists(requested), "it is being checked", 50);

        var probe = bench.Run(OperationKind.Monitor, TimeSpan.FromMilliseconds(200));

        Assert.Equal((OperationOutcome.Succeeded, "HAProxy is reloading its configuration."),
            (probe.Outcome, probe.Output));
        File.Delete(slow);
        anna.Join();
        Assert.Null(refused);
    }

    [Fact]
    public void AlsoWhereItDoesNotRun_ItIsCheckedWhenAFileOfItChanges()
    {
        var certificate = bench.File("page.http");
        File.WriteAllText(certificate, "HTTP/1.0 500 no\r\n\r\n");
        bench.WriteConfiguration(more: $"errorfile 500 {certificate}");
        var first = bench.Await<ServiceConfigurationSeen>(static one => one.Problem.Length == 0, "it is checked");
        Assert.Equal((HaproxyBench.Id, 64), (first.Resource, first.Hash.Length));

        File.WriteAllText(certificate, "HTTP/1.0 500 other\r\n\r\n");
        bench.Await<ServiceConfigurationSeen>(
            one => one.Problem.Length == 0 && one.Hash.Length == 64 && one.Hash != first.Hash,
            "the other page is seen");

        bench.WriteConfiguration(more: "nonsense");
        var error = HaproxyFileMessages.HaproxyValidationFailed(
            bench.Config, $"parsing [{bench.Config}:10] : unknown keyword 'nonsense'").Text.TrimEnd('.');
        bench.Await<ServiceConfigurationSeen>(one => one.Problem.StartsWith(error, StringComparison.Ordinal), error);
        Assert.StartsWith(error, bench.Status().Configuration.Problem, StringComparison.Ordinal);
        Assert.Empty(bench.Processes);
    }

    private static bool IsMet(WaitCondition condition) => condition.IsNone;

    private static bool IsLine10(WaitCondition condition) => condition.Description.Text.StartsWith(
        HaproxyFileMessages.HaproxyValidationCondition("", "line 10: ").Description.Text, StringComparison.Ordinal);
}
