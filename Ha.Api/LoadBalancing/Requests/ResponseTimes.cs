using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>Counts the logged response times of each service, for statistics and metrics. Thread-safe.</summary>
internal sealed class ResponseTimes
{
    private const int BucketsPerDoubling = 2;

    private static readonly double[] BoundsInSeconds = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

    private readonly Lock gate = new();
    private Dictionary<string, Distribution> totals = [];
    private Dictionary<(string Service, int Bucket), (long Requests, long TotalMs)> counts = [];

    public void Add(string service, int milliseconds, long requests)
    {
        var key = (service, (int)(BucketsPerDoubling * Math.Log2(milliseconds + 1.0)));
        lock (gate)
        {
            var before = counts.GetValueOrDefault(key);
            counts[key] = (before.Requests + requests, before.TotalMs + (requests * milliseconds));
            (totals[service] = TotalOf(service)).Add(milliseconds / 1000.0, requests);
        }
    }

    /// <summary>Reads all times of these services, in seconds, and forgets those of any other.</summary>
    public void ReadTotals(IEnumerable<string> services, Action<string, Distribution> read)
    {
        lock (gate)
        {
            totals = services.ToDictionary(static service => service, TotalOf);
            foreach (var (service, total) in totals) read(service, total);
        }
    }

    /// <summary>The counts after the previous call.</summary>
    public Dictionary<(string Service, int Bucket), (long Requests, long TotalMs)> Take()
    {
        lock (gate)
        {
            var taken = counts;
            counts = [];
            return taken;
        }
    }

    private Distribution TotalOf(string service) => totals.GetValueOrDefault(service) ?? new(BoundsInSeconds);
}
