namespace Ha.Api.Infrastructure.Sharing;

/// <summary>A non-blocking wake-up signal.</summary>
internal class Signal : IDisposable
{
    private readonly Lock gate = new();
    private readonly SemaphoreSlim raised = new(0, 1);

    public void Raise()
    {
        lock (gate)
            if (raised.CurrentCount == 0) raised.Release();
    }

    public Task WaitAsync(TimeSpan limit, CancellationToken cancel) => raised.WaitAsync(limit, cancel);

    public void Dispose() => raised.Dispose();
}
