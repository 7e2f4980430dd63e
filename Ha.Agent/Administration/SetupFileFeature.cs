using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Features;

namespace Ha.Agent.Administration;

/// <summary>Keeps the copies of setup's files current: the API token can change while the agent runs.</summary>
internal sealed class SetupFileFeature(SetupFileCopies copies) : Feature
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private readonly PeriodicTimer timer = new(Interval);

    public override void Start() => _ = Task.Run(async () =>
    {
        // The other writers of the state directory report its errors.
        do FileErrors.Ignore(copies.Save);
        while (await timer.WaitForNextTickAsync());
    });

    public override void Dispose() => timer.Dispose();
}
