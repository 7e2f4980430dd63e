using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Monitoring.Statistics;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests.Statistics;

/// <summary>The statistics of one node, with a real database and virtual time.</summary>
internal sealed class StatisticsNode : TimeProvider, IDisposable
{
    public static readonly StatisticsSubject Shop = StatisticsSubject.Service("shop");

    private readonly string name;
    private readonly ApiOptions options = new() { StateDirectory = Directory.CreateTempSubdirectory("ha-").FullName };

    public StatisticsNode(string name, long maxBytes = long.MaxValue, long reservedBytes = 0)
    {
        this.name = name;
        Store = new(options, this, NullLogger<FrameStore>.Instance)
        {
            MaxBytes = maxBytes, ReservedDiskBytes = reservedBytes,
        };
        Exchange = new(Store, this);
    }

    /// <summary>The end of the last step, in Unix seconds.</summary>
    public long Now { get; set; } = Sample.Noon.ToUnixTimeSeconds();

    public FrameStore Store { get; }

    public FrameExchange Exchange { get; }

    public SeriesReader Reader => new(Store, this);

    public string Path => options.OwnFile("statistics.db");

    /// <summary>One step of the shop at a request rate. Server N has the rate N.</summary>
    public static AmountTable Traffic(int rate, int servers = 0)
    {
        var table = new AmountTable();
        table.Of(Shop.Id)[Amount.Requests] = rate * 10;
        for (var i = 0; i < servers; i++) table.Of(Shop.Server($"{i}.example.com").Id)[Amount.Requests] = i * 10;
        return table;
    }

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeSeconds(Now + SeriesReader.LagSeconds);

    public void Record(int steps, AmountTable table)
    {
        var blocks = Blocks.Encode(table);
        for (var i = 0; i < steps; i++, Now += 10) Store.Write(new(name, 10, Now, 1), blocks);
        Downsampling.Run(Store, name, Now);
    }

    /// <summary>Copies a peer's frames over a link that loses every third response and repeats the others.</summary>
    public List<PeerMessage> Pull(StatisticsNode peer, int maxResponses = 1000)
    {
        List<PeerMessage> responses = [];
        while (responses.Count < maxResponses
            && peer.Exchange.Receive(peer.name, name, Exchange.Request(peer.name).Text).Response is { } response)
        {
            responses.Add(response);
            if (responses.Count % 3 == 0) continue;
            Assert.True(Exchange.Receive(name, peer.name, response.Text).HasProgressed);
            Assert.False(Exchange.Receive(name, peer.name, response.Text).HasProgressed);
        }

        return responses;
    }

    /// <summary>The request rates from the first value on.</summary>
    public List<double?> Rates(string range, StatisticsSubject? subject = null) =>
    [
        .. Reader.Report(subject ?? Shop, StatisticsRange.Parse(range)!).ValuesOf(StatisticsMetric.Requests)
            .SkipWhile(static value => value is null),
    ];

    public void Dispose()
    {
        Store.Dispose();
        Directory.Delete(options.StateDirectory, recursive: true);
    }
}
