namespace Ha.Api.Infrastructure.Storage;

/// <summary>The observations of one histogram series.</summary>
/// <param name="bounds">The inclusive upper bounds of the buckets, ascending.</param>
internal sealed class Distribution(IReadOnlyList<double> bounds)
{
    private readonly long[] counts = new long[bounds.Count];

    /// <summary>Each bound with the number of observations up to it.</summary>
    public IEnumerable<(double Bound, long Count)> Buckets => bounds.Zip(counts);

    public long Count { get; private set; }

    public double Sum { get; private set; }

    public void Add(double value, long times = 1)
    {
        for (var i = 0; i < counts.Length; i++)
            if (value <= bounds[i]) counts[i] += times;
        Count += times;
        Sum += value * times;
    }
}
