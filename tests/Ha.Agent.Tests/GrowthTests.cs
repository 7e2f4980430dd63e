using System.Text;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;
using Ha.Tests;

namespace Ha.Agent.Tests;

/// <summary>
/// Ten times as much from the control socket or an HAProxy takes about ten times the memory and the time, also when
/// nobody can make sense of it.
/// </summary>
[Collection(MeasuredAlone.Name)]
[Trait("Category", Rounds.Category)]
public sealed class GrowthTests
{
    private const int Received = 1000;

    private static readonly HaproxyStatus Status = new()
    {
        Resource = "app", Node = "s1", IsRunning = true, At = DateTimeOffset.UnixEpoch,
        Configuration = new HaproxyConfiguration("/etc/haproxy/haproxy.cfg", null, null, null, null),
    };

    // Each takes a number of things and reads them.
    private static readonly Dictionary<string, Action<int>> Readers = new()
    {
        ["control lines"] = static count =>
            Requests(Lines(count, static i => $"{{\"id\":{i},\"method\":\"snapshot\"}}")),
        ["control lines of mistakes"] = static count => Requests(Lines(count, static i => $"{{\"idd\":{i},[}}")),
        ["one long control line"] = static count => Requests(
            "{\"id\":1,\"method\":\"command\",\"command\":{\"reason\":\""
                + string.Concat(Enumerable.Repeat("\\u0041 word", count)) + "\"}}\n"),
        ["servers of an HAProxy"] = static count => Answer(
            "# pxname,svname,status,weight,type\n" + Lines(count, static i => $"app,s{i},UP,100,2")
                + "app,BACKEND,UP,100,1\n\n"
                + "1\n# be_id be_name srv_id srv_name srv_admin_state\n"
                + Lines(count, static i => $"3 app {i} s{i} 4")),
        ["backends of an HAProxy"] = static count => Answer("# pxname,svname,status,weight,type\n"
            + Lines(count, static i => $"b{i},a,UP,100,2\nb{i},BACKEND,UP,100,1")),
        ["an answer of mistakes"] = static count =>
            Answer("# pxname,svname\n" + Lines(count, static i => $"\"{i},\"\",,,: ")),
        ["one long line of an answer"] = static count =>
            Answer("# pxname," + string.Concat(Enumerable.Range(0, count).Select(static i => $"c{i},")) + "\n"),
    };

    public static TheoryData<string> Inputs => new(Readers.Keys);

    [Theory]
    [MemberData(nameof(Inputs))]
    public void TenTimesTheInput_TakesAboutTenTimesTheMemoryAndTheTime(string input)
    {
        var (memory, time) = Growth.Of(Readers[input]);

        Assert.InRange(memory, 0, Growth.MaxMemory);
        Assert.InRange(time, 0, Growth.MaxTime);
    }

    // Large arrays make the agent collect its whole heap, and no failover begins meanwhile.
    [Fact]
    public void StatusOfThousandsOfServers_IsReadAndSent_WithoutACopyOfItsText()
    {
        var text = Encoding.UTF8.GetBytes("# pxname,svname,type,unused\n"
            + Lines(2000, static i => $"app,s{i},2,{new string('0', 4000)}") + "app,BACKEND,1\n");
        var (status, sent) = (Status, 0);

        Assert.InRange(Allocated(() => status = StatusText.Read(text, 1, Status)), 0, text.Length / 2);
        Assert.InRange(Allocated(() =>
        {
            using var line = new PooledBuffer();
            ControlLine.Write(new ControlReply { Id = 1, Haproxy = [status] }, line);
            sent = line.Written.Length;
        }), 0, sent / 2);
        Assert.Equal(2000, status.Backends.Single().Servers.Length);

        static long Allocated(Action action)
        {
            action();
            var before = GC.GetAllocatedBytesForCurrentThread();
            action();
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }
    }

    // As they come from a socket: some bytes at a time.
    private static void Requests(string text)
    {
        var left = Encoding.UTF8.GetBytes(text).AsSpan();
        var lines = new LineBuffer();
        while (!left.IsEmpty)
        {
            var next = left[..Math.Min(left.Length, Math.Min(Received, lines.Free.Length))];
            next.CopyTo(lines.Free.Span);
            lines.Added(next.Length);
            left = left[next.Length..];
            while (lines.TryTake(out var line)) ControlLine.Read(line, out _);
        }
    }

    private static void Answer(string text)
    {
        StatusText.Read(text, 1, Status);
        ServerState.Parse(text);
    }

    private static string Lines(int count, Func<int, string> line) =>
        string.Concat(Enumerable.Range(0, count).Select(i => line(i) + "\n"));
}
