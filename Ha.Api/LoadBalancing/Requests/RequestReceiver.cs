using System.Buffers;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Ha.Api.Infrastructure.Agent;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>
/// Records the datagrams of this node's HAProxy. Beyond its budget it reads less often: the kernel then drops what does
/// not fit the socket's buffer, which costs this process nothing, and counts it.
/// </summary>
internal sealed class RequestReceiver(AgentClient agent, RequestStore store, RequestCopies copies,
    RequestForwarder syslog, ResponseTimes times, TimeProvider clock) : BackgroundService
{
    private const int PerSecond = 2000, Burst = 20_000, BatchBytes = 64 << 10;

    // getsockopt(SOL_SOCKET, SO_MEMINFO) fills an array, in which SK_MEMINFO_DROPS is the ninth value.
    private const int SocketLevel = 1, MemoryInfo = 55, DropsIndex = 8;

    // Waking costs more than a line. After a small batch, the socket's buffer lasts for a longer pause.
    private const int SmallBatch = 20;
    private static readonly TimeSpan BatchInterval = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan QuietInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    private readonly byte[] datagram = new byte[RequestLogFormat.MaxBytes];
    private readonly ArrayBufferWriter<byte> lines = new();
    private (ImmutableArray<ServiceSnapshot> Services, Dictionary<string, RequestLogMode> ById) modes = ([], []);
    private long lastMicros;
    private uint drops;

    /// <summary>The UDP port on the loopback address. With 0, it becomes the one that the kernel chooses.</summary>
    public int Port { get; set; } = RequestLogFormat.Port;

    /// <summary>Why it cannot receive; null if it can.</summary>
    public string? Problem { get; private set; }

    private RequestDatagram Reader => field ??= new(ModeOf, times);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            try
            {
                using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
                // The kernel limits it to net.core.rmem_max.
                socket.ReceiveBufferSize = 1 << 20;
                socket.Bind(new IPEndPoint(IPAddress.Loopback, Port));
                (socket.Blocking, Problem, drops, Port) = (false, null, 0, ((IPEndPoint)socket.LocalEndPoint!).Port);
                // A blocking thread wakes once for each batch. The asynchronous engine wakes for each datagram.
                await Task.Factory.StartNew(() => Receive(socket, stoppingToken), stoppingToken,
                    TaskCreationOptions.LongRunning, TaskScheduler.Default);
            }
            catch (SocketException error)
            {
                Problem = error.Message;
            }

            await Task.Delay(RetryInterval, clock, stoppingToken);
        }
    }

    private void Receive(Socket socket, CancellationToken cancel)
    {
        using var wake = cancel.Register(() => socket.SendTo([0], socket.LocalEndPoint!));
        var (budget, refilledAt, pause) = ((double)Burst, clock.GetTimestamp(), BatchInterval);
        while (!cancel.IsCancellationRequested)
        {
            socket.Poll(RetryInterval, SelectMode.SelectRead);
            budget = Math.Min(Burst, budget + (clock.GetElapsedTime(refilledAt).TotalSeconds * PerSecond));
            refilledAt = clock.GetTimestamp();
            var count = Drain(socket);
            budget -= count;
            pause = count > SmallBatch ? BatchInterval : pause < QuietInterval ? pause + BatchInterval : pause;
            cancel.WaitHandle.WaitOne(pause + TimeSpan.FromSeconds(Math.Max(0, -budget) / PerSecond));
        }
    }

    // Returns the number of datagrams.
    private int Drain(Socket socket)
    {
        var count = 0;
        while (count < PerSecond / 2 && socket.Receive(datagram, SocketFlags.None, out var error) is var length
            && error == SocketError.Success)
        {
            count++;
            Reader.Write(datagram.AsSpan(0, length), NextMicros(), lines);
            if (lines.WrittenCount >= BatchBytes) Flush();
        }

        Span<uint> memory = stackalloc uint[DropsIndex + 1];
        socket.GetRawSocketOption(SocketLevel, MemoryInfo, MemoryMarshal.AsBytes(memory));
        if (memory[DropsIndex] != drops) RequestLine.WriteSkipped(lines, NextMicros(), memory[DropsIndex] - drops);
        drops = memory[DropsIndex];
        Flush();
        return count;
    }

    private void Flush()
    {
        if (lines.WrittenCount == 0) return;
        store.Append(peer: null, lines.WrittenSpan);
        copies.Offer(lines.WrittenSpan);
        syslog.Offer(lines.WrittenSpan);
        lines.ResetWrittenCount();
    }

    // Unique, because a page ends at a time. A clock that was set back is followed.
    private long NextMicros()
    {
        var now = RequestLine.ToMicros(clock.GetUtcNow());
        return lastMicros = now <= lastMicros && lastMicros - now < 1_000_000 ? lastMicros + 1 : now;
    }

    // Until the agent has reported the services, their settings are unknown, and nothing is recorded.
    private RequestLogMode ModeOf(string service)
    {
        if (agent.State.Snapshot?.Services is { } services && services != modes.Services)
        {
            modes = (services, services.DistinctBy(static known => known.Id)
                .ToDictionary(static known => known.Id, static known => known.RequestLog ?? RequestLogMode.On));
        }

        return modes.ById.GetValueOrDefault(service, RequestLogMode.Off);
    }
}
