namespace Ha.Api.Tests;

/// <summary>One running program for tests that leave nothing behind in it.</summary>
public sealed class SharedApi : IAsyncLifetime
{
    internal ApiApplication Api { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Api = await ApiApplication.StartAsync();

    public async ValueTask DisposeAsync() => await Api.DisposeAsync();
}
