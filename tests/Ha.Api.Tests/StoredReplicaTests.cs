using Ha.Api.Access.Networks;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>Root's commands read the file, so it must have whatever the API already acts on.</summary>
public sealed class StoredReplicaTests
{
    private const int Changes = 20;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Record_IsInTheFile_BeforeItIsInUse(bool isLocal)
    {
        await using var api = await ApiApplication.StartAsync();
        var store = api.Parts.GetRequiredService<NetworkStore>();

        var writing = Task.Run(() =>
        {
            foreach (var host in Enumerable.Range(1, Changes))
            {
                var network = NetworkRecord.In(store.All, $"203.0.113.{host}/32").Set(isAdmitted: true, "s1", host);
                if (isLocal) store.Change(() => new([network], []));
                else store.Apply(new([network], []));
            }
        });
        while (!writing.IsCompleted)
        {
            var inUse = store.All.Records.Length;
            Assert.InRange(NetworkStore.ReadFile(api.StateFile(NetworkStore.FileName)).Records.Length, inUse, Changes);
        }

        await writing;
        Assert.Equal(Changes, store.All.Records.Length);
    }
}
