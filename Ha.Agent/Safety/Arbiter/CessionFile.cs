using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Driver;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>An empty file that exists while this node has ceded the arbiter's grant.</summary>
internal sealed class CessionFile(string stateDirectory, Func<ClusterInput, bool> post, Action<string> warn)
{
    private const string Name = "grant-ceded";

    /// <summary>Completes when all writes have ended.</summary>
    public Task Writes { get; private set; } = Task.CompletedTask;

    public static bool Exists(string stateDirectory) => File.Exists(Path.Combine(stateDirectory, Name));

    /// <summary>Does not block, because the heartbeat loop calls it: at most twice in an agent's life.</summary>
    public void Store(StoreCession cession) =>
        Writes = Writes.ContinueWith(_ => Write(cession.HasCeded), TaskScheduler.Default);

    private void Write(bool hasCeded)
    {
        var path = Path.Combine(stateDirectory, Name);
        var error = FileErrors.Catch(() =>
        {
            if (hasCeded) DurableFile.Replace(path, PrivateFile.Mode, static _ => { });
            else File.Delete(path);
        });
        if (error is not null) warn($"{path} cannot be changed: {error.Message}");
        else if (hasCeded) post(new CessionStored());
    }
}
