using System.Security.Cryptography;
using Ha.Agent.Safety.Witness;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;
using Ha.Core.Protocol;

namespace Ha.Agent.Tests.Arbiter;

/// <summary>The witness's handling of datagrams, in virtual time.</summary>
public sealed class WitnessRecordsTests : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly List<string> log = [];
    private readonly WitnessDirectory directory;
    private WitnessRecords records;
    private MonotonicTime now = new(1_000_000);

    public WitnessRecordsTests()
    {
        directory = new(Directory.CreateDirectory(folder.File("witness")).FullName);
        records = new(directory, log.Add);
    }

    public void Dispose() => folder.Dispose();

    [Fact]
    public void Write_NeedsTheCurrentRevision_SoAReplayHasNoEffect_EvenAfterARestart()
    {
        var key = Join();
        var first = Request(key, WitnessVerb.Write, Read(key)!.Value.Revision, [1]);
        var written = Send(first, key)!.Value;
        Assert.Equal([1], written.Value);
        Assert.Equal([2], Send(Request(key, WitnessVerb.Write, written.Revision, [2]), key)!.Value.Value);
        Assert.Equal([2], Send(first, key)!.Value.Value);

        records = new(directory, log.Add);

        Assert.Empty(Send(first, key)!.Value.Value);
    }

    [Fact]
    public void Votes_GetOneResponseEach_AndUseNoneOfTheClustersRate()
    {
        var (key, value) = (Join(), new byte[LeaseMessage.Length]);
        for (var serial = 1UL; serial <= 2 * WitnessRecords.MaxPerSecond; serial++)
        {
            new LeaseMessage { Verb = LeaseVerb.Poll, Serial = serial, Times = new(LeaseTimes.MinDelay) }.Write(value);
            var request = Request(key, WitnessVerb.Vote, Guid.Empty, value);
            Assert.Equal(serial, LeaseMessage.Read(Send(request, key)!.Value.Value)?.Serial);
            Assert.Null(Send(request, key));
        }

        Assert.NotNull(Read(key));
    }

    [Fact]
    public void DamagedOrShortenedRequest_GetsNoResponse_AndUsesNoneOfTheClustersRate()
    {
        var key = Join();
        var request = Request(key, WitnessVerb.Write, Read(key)!.Value.Revision, [1]);
        log.Clear();
        for (var at = 0; at < request.Length; at++)
        {
            byte[] damaged = [.. request];
            damaged[at] ^= (byte)(1 << (at % 8));
            Assert.Null(Send(damaged, key));
            Assert.Null(Send(request[..at], key));
        }

        Assert.Null(Send([.. request, 0], key));
        Assert.Empty(Read(key)!.Value.Value);
        Assert.Single(log);
    }

    [Fact]
    public void Clusters_HaveTheirOwnRecordKeyAndRateLimit()
    {
        var (busy, calm) = (Join(), Join());
        Assert.NotNull(Send(Request(busy, WitnessVerb.Write, Read(busy)!.Value.Revision, [1]), busy));
        var borrowed = Request(busy, WitnessVerb.Read, Guid.Empty, [], signingKey: calm);
        Assert.Null(Send(borrowed, calm));
        now += TimeSpan.FromSeconds(1);

        Assert.Equal(WitnessRecords.MaxPerSecond, Enumerable.Range(0, 300).Count(_ => Read(busy) is not null));
        Assert.Empty(Read(calm)!.Value.Value);
        now += TimeSpan.FromSeconds(1);
        Assert.Equal([1], Read(busy)!.Value.Value);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2000)]
    public void ReplayedRequests_DoNotStarveRenewals(int captured)
    {
        var key = Join();
        var revision = Read(key)!.Value.Revision;
        var old = Enumerable.Range(0, captured).Select(_ => Request(key, WitnessVerb.Read, Guid.Empty, [])).ToList();
        for (var sent = 0; sent < 2000; sent++) Send(old[sent % captured], key);

        Assert.Equal([1], Send(Request(key, WitnessVerb.Write, revision, [1]), key)!.Value.Value);
        Assert.Equal(captured == 1, Read(key) is not null);
    }

    [Fact]
    public void CodeWithoutItsKey_GivesNoAccess_AndIsDeletedOnceTheKeyHasArrived()
    {
        var (key, other) = (Invite(), RandomNumberGenerator.GetBytes(WitnessSetup.KeyLength));
        var code = CodeOf(key);

        Send(Request(key, WitnessVerb.Activate, Guid.Empty, code.Wrap(other), code.SigningKey), key);
        Assert.Null(Send(Request(key, WitnessVerb.Read, Guid.Empty, [], code.SigningKey), code.SigningKey));
        Assert.Null(Send(Request(key, WitnessVerb.Read, Guid.Empty, [], other), other));
        Assert.Null(Read(key));

        Activate(key);
        Assert.NotNull(Read(key));
        Assert.Null(directory.Read(code.Cluster)!.Code);
    }

    [Fact]
    public void RemovedOrDamagedCredential_EndsOnlyItsOwnClustersAccess()
    {
        var (removed, damaged, kept) = (Join(), Join(), Join());
        Send(Request(kept, WitnessVerb.Write, Read(kept)!.Value.Revision, [7]), kept);

        directory.Remove(CodeOf(removed).Cluster);
        now += TimeSpan.FromSeconds(1);
        Assert.Null(Read(removed));
        Assert.Equal([7], Read(kept)!.Value.Value);

        File.WriteAllText(directory.FileOf(CodeOf(damaged).Cluster), "{}");
        records = new(directory, log.Add);
        Assert.Null(Read(damaged));
        Assert.NotNull(Read(kept));
    }

    private static WitnessCode CodeOf(byte[] key) => new(WitnessSetup.CodeOf(key));

    private static byte[] Request(byte[] key, WitnessVerb verb, Guid revision, byte[] value, byte[]? signingKey = null)
    {
        var datagram = new byte[WitnessPacket.Length];
        new WitnessPacket(datagram) { Cluster = CodeOf(key).Cluster, Nonce = Guid.NewGuid() }
            .Seal(verb, revision, value, signingKey ?? key);
        return datagram;
    }

    private byte[] Invite()
    {
        var key = RandomNumberGenerator.GetBytes(WitnessSetup.KeyLength);
        directory.Write(
            CodeOf(key).Cluster, new("s1+s2", DateTimeOffset.UnixEpoch) { Code = $"{WitnessSetup.CodeOf(key)}" });
        now += TimeSpan.FromSeconds(1);
        return key;
    }

    private void Activate(byte[] key) =>
        Send(Request(key, WitnessVerb.Activate, Guid.Empty, CodeOf(key).Wrap(key), CodeOf(key).SigningKey), key);

    private byte[] Join()
    {
        var key = Invite();
        Activate(key);
        return key;
    }

    private (Guid Revision, byte[] Value)? Read(byte[] key) =>
        Send(Request(key, WitnessVerb.Read, Guid.Empty, []), key);

    private (Guid Revision, byte[] Value)? Send(byte[] request, byte[] key)
    {
        byte[] datagram = [.. request];
        if (!records.Handle(datagram, now)) return null;
        var response = new WitnessPacket(datagram);
        Assert.True(response.IsSignedWith(key));
        Assert.Equal((WitnessVerb.Response, new WitnessPacket(request).Nonce), (response.Verb, response.Nonce));
        return (response.Revision, response.Value.ToArray());
    }
}
