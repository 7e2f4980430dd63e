using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>The entry point to managed certificates. Its thread renews, exports and checks them. Thread-safe.</summary>
internal sealed class ManagedCertificates : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10), StopTimeout = TimeSpan.FromSeconds(2);

    private readonly CertificateStore store;
    private readonly Lego lego;
    private readonly Renewals renewals;
    private readonly CertificateRequests requests;
    private readonly CertificateFindings findings;
    private readonly DashboardExport dashboard;
    private readonly Thread thread;
    private readonly object gate = new();
    private bool isWoken, isClosed;

    public ManagedCertificates(CertificateSources sources)
    {
        store = new(sources);
        lego = new(sources, Wake);
        renewals = new(sources, lego);
        requests = new(sources, store, renewals);
        findings = new(sources, renewals);
        Declared = new(sources, store, requests);
        dashboard = new(sources.RuntimeDirectory, sources.Blobs);
        var guard = new DefectGuard("Checking the certificates failed, so they may not be renewed", sources.Warn);
        thread = new Thread(() =>
        {
            while (WaitForWork()) guard.Run(Step);
        }) { IsBackground = true, Name = "ha-certificates" };
        thread.Start();
    }

    public DeclaredCertificates Declared { get; }

    public ImmutableArray<ServiceFinding> Findings { get; private set; } = [];

    /// <summary>Responds to <see cref="ControlMethod.Certificates"/> without waiting for a rollout or order.</summary>
    public ControlReply Respond(ControlRequest request, string actor) => requests.Respond(request, actor);

    public FileChange PlanOrder(NamedCertificate certificate, string actor) => requests.PlanOrder(certificate, actor);

    /// <summary>Signals that the files, a rollout or the leader have changed. Does not block.</summary>
    public void Wake()
    {
        lock (gate)
        {
            isWoken = true;
            Monitor.Pulse(gate);
        }
    }

    public void Dispose()
    {
        lock (gate) isClosed = true;
        Wake();
        thread.Join(StopTimeout);
        lego.Dispose();
    }

    private bool WaitForWork()
    {
        lock (gate)
        {
            if (!isWoken) Monitor.Wait(gate, Interval);
            isWoken = false;
            return !isClosed;
        }
    }

    private void Step()
    {
        CertificateInventory? inventory = null;
        List<ServiceFinding> found = [];
        try
        {
            inventory = store.Read();
            renewals.Step(inventory);
            dashboard.Update(inventory?.Dashboard);
        }
        catch (Exception error) when (error is CertificateException || CertificateStore.IsStorageError(error))
        {
            found.Add(findings.OfStorage(error.Message));
        }

        if (inventory is not null) found.AddRange(findings.Of(inventory));
        Findings = [.. found];
    }
}
