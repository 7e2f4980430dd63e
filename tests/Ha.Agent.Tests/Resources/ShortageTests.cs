using System.Collections.Concurrent;
using System.Net.Sockets;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Resources.Agents;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Resources;

/// <summary>What could not be asked is no answer: nothing is said about the resource.</summary>
public sealed class ShortageTests : IDisposable
{
    private readonly ScriptFolder folder = new();
    private readonly ConcurrentQueue<ShellReported> events = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void ScriptIsBeingWritten_TheOperationWaitsForIt_AndRunsWhenItIsWritten()
    {
        var service = folder.Add("service", "echo running");
        var path = Path.Combine(folder.Directory, "resource.d", "service");
        OperationResult result;
        using (new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite)) result = Monitor(service);

        Assert.Equal(WaitMessages.WaitForFileWrite(path), result.WaitsFor);
        Assert.Equal(WaitCondition.None, Monitor(service).WaitsFor);
        Assert.Equal(OperationOutcome.Succeeded, Monitor(service).Outcome);
        Assert.Empty(events);
    }

    [Theory]
    [InlineData("sh: 0: Cannot fork", 2)]
    [InlineData("/etc/init.d/service: fork: retry: Resource temporarily unavailable", 254)]
    public void ScriptCanStartNothing_WhatItSaysOfTheResourceIsVoid(string output, int code)
    {
        var result = Monitor(folder.Add("service", $"echo '{output}' >&2; exit {code}"));

        Assert.Equal(WaitMessages.WaitForSystemResource(SystemResource.Processes), result.WaitsFor);
        Assert.Equal(EventKind.ShortageBegan, Assert.Single(events).Kind);
    }

    [Theory]
    [InlineData(Errno.TryAgain, Shortage.OfProcesses)]
    [InlineData(Errno.TooManyOpenFiles, Shortage.OfDescriptors)]
    [InlineData(Errno.TooManyOpenFilesOnMachine, Shortage.OfDescriptors)]
    [InlineData(Errno.NoMemory, Shortage.OfMemory)]
    [InlineData(Errno.AccessDenied, null)]
    [InlineData(Errno.NoEntry, null)]
    public void ErrorsOfTheSystem_AreShortagesOrAnswers(int errno, string? lack) =>
        Assert.Equal(lack, Shortage.Of(errno));

    [Fact]
    public void ErrorsOfTheFramework_AreTheSame()
    {
        Assert.Equal(Shortage.OfThreads, Shortage.Of(new InsufficientMemoryException()));
        Assert.Equal(Shortage.OfDescriptors, Shortage.Of(new IOException("", Errno.TooManyOpenFiles)));
        Assert.Equal(Shortage.OfDescriptors, Shortage.Of(new SocketException((int)SocketError.TooManyOpenSockets)));
        Assert.Null(Shortage.Of(new IOException("disk gone")));
        Assert.Null(Shortage.Of(new SocketException((int)SocketError.ConnectionRefused)));
    }

    [Fact]
    public void Shortage_IsReportedOnce_AndItsEndOnce()
    {
        var shortages = new Shortages("s1", Take, TimeSpan.Zero);

        shortages.Started();
        shortages.Refused(Shortage.OfProcesses,
            ExhaustionMessages.ExhaustionInOperation(OperationKind.Monitor, "haproxy"));
        shortages.Refused(Shortage.OfProcesses, ExhaustionMessages.ExhaustionInScript("haproxy stop"));
        shortages.Started();
        shortages.Started();

        Assert.Equal([EventKind.ShortageBegan, EventKind.ShortageEnded], events.Select(one => one.Kind));
        var message = events.First().Message;
        Assert.Equal(("s1", "processes", "monitor", "haproxy"),
            (message.Fact("node"), message.Fact("exhausted"), message.Fact("operation"), message.Fact("resource")));
    }

    private bool Take(ShellReported reported)
    {
        events.Enqueue(reported);
        return true;
    }

    private OperationResult Monitor(ResourceDefinition resource)
    {
        var programs = new ProgramRun(folder.Running, folder.Groups, new Shortages("s1", Take));
        return new HeartbeatScript(folder.Environment, programs).Run(
            new AgentCall(resource, OperationKind.Monitor, TimeSpan.FromMinutes(1), 0, static _ => { }));
    }
}
