using System.Text;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Heartbeat;

/// <summary>19,200 baud: 1,920 bytes a second, and who has to wait for them.</summary>
public sealed class LineQueueTests
{
    private readonly LineQueue queue = new(19200, TimeSpan.FromSeconds(1));
    private ulong number;

    [Fact]
    public void Messages_LeaveAtThePaceOfTheLine()
    {
        for (var i = 0; i < 3; i++) Assert.True(Offer(960));

        Assert.Equal([0, 500, 1000], Leaving(3000).Select(one => one.At));
    }

    [Fact]
    public void OfSeveralHeartbeats_OnlyTheNewestWaits()
    {
        Offer(1920);
        Assert.Single(Leaving(0));
        for (var i = 0; i < 5; i++) Offer(400, isStatus: true);

        Assert.Equal([(1000, $"status {number}")], Leaving(3000));
    }

    [Fact]
    public void LineIsFull_AHeartbeatLeavesEachSecondAllTheSame()
    {
        for (var at = 0; at < 10_000; at += 100)
        {
            Offer(600, at: at);
            Offer(400, isStatus: true, at: at);
            Leaving(at + 99, from: at);
        }

        var statuses = left.FindAll(one => one.What.StartsWith("status", StringComparison.Ordinal));
        Assert.All(statuses.Zip(statuses.Skip(1)), two => Assert.InRange(two.Second.At - two.First.At, 1000, 1400));
        Assert.InRange(left.Count - statuses.Count, 24, 28);
    }

    [Fact]
    public void WhatFindsNoRoom_IsRefused()
    {
        Assert.False(Offer(queue.Longest + 1));
        var accepted = 0;
        while (Offer(1000)) accepted++;

        Assert.Equal(3, accepted); // two seconds of the line
    }

    [Fact]
    public void AskedForAgainWhileItIsStillOnItsWay_ItLeavesOnce()
    {
        Offer(960);
        Offer(960);
        Assert.True(Repeat(2, at: 0));
        Leaving(500);
        Assert.True(Repeat(1, at: 1200));

        Assert.Equal(2, left.Count + Leaving(5000, from: 1200).Count);
        Assert.True(Repeat(1, at: 6000));
        Assert.Single(Leaving(7000, from: 6000));
    }

    [Fact]
    public void OfRequestsToSendAgain_TheNewestLeaves_WhenNothingElseWaits()
    {
        for (var i = 0; i < 50; i++) queue.Offer(Message(300, $"request {i}"), isStatus: false, sequence: 0, At(0));
        Offer(960);
        Offer(960);

        Assert.Equal([(0, "other 1"), (500, "other 2"), (1000, "request 49")], Leaving(3000));
    }

    [Fact]
    public void NothingWaits_NothingIsDue() => Assert.Equal(MonotonicTime.Never, queue.NextTake);

    private readonly List<(int At, string What)> left = [];

    private bool Offer(int length, bool isStatus = false, int at = 0)
    {
        number++;
        return queue.Offer(Message(length, (isStatus ? "status " : "other ") + number), isStatus, number, At(at));
    }

    private bool Repeat(ulong sequence, int at) =>
        queue.Offer(Message(960, $"other {sequence}"), false, sequence, At(at));

    private static byte[] Message(int length, string text)
    {
        var message = new byte[length];
        Encoding.ASCII.GetBytes(text).CopyTo(message, 0);
        return message;
    }

    // What leaves in that time, with the millisecond.
    private List<(int At, string What)> Leaving(int until, int from = 0)
    {
        var before = left.Count;
        for (var at = from; at <= until; at++)
        {
            while (queue.TryTake(At(at), out var message))
                left.Add((at, Encoding.ASCII.GetString(message).TrimEnd('\0')));
        }

        return left[before..];
    }

    private static MonotonicTime At(int milliseconds) => new(3_600_000_000 + (milliseconds * 1000L));
}
