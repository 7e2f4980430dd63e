using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.LoadBalancing.Requests;
using Ha.Api.LoadBalancing.Services;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>The metrics of file sets, certificates and traffic. Only a scrape causes requests to the agent.</summary>
internal sealed class LoadBalancerMetrics(AgentQueues agent, ResponseTimes times, TimeProvider clock)
{
    // Below any usual scrape interval, or rates would have gaps.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    private readonly Lock gate = new();
    private Task? loading;
    private long loadedAt;
    private volatile string latest = "";

    /// <summary>The families in the text format; the previous ones while the agent is slow to respond.</summary>
    public async Task<string> ReadAsync(CancellationToken cancel)
    {
        Task load;
        lock (gate)
        {
            if (loading is null || (loading.IsCompleted && clock.GetElapsedTime(loadedAt) > MaxAge))
                (loading, loadedAt) = (Task.Run(LoadAsync, CancellationToken.None), clock.GetTimestamp());
            load = loading;
        }

        await load.WaitAsync(MaxWait, clock, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return latest;
    }

    private async Task LoadAsync()
    {
        var text = new MetricsText();
        try
        {
            var reply = await agent.ReadAsync(
                AgentQueues.Request(new FileRequest { Action = FileAction.List }), CancellationToken.None);
            // Certificates and services are files of a set, so there are none without a set in use.
            if (reply.Files?.Sets.RemoveAll(static set => set.Version == 0) is { IsEmpty: false } sets)
            {
                WriteSets(text, sets);
                reply = await agent.ReadAsync(CertificateEndpoints.ListRequest, CancellationToken.None);
                WriteCertificates(text, reply.Certificates ?? []);
                reply = await agent.ReadAsync(new(ControlMethod.Haproxy), CancellationToken.None);
                TrafficMetrics.Write(text, reply.Haproxy ?? [], times);
            }
        }
        catch (AgentUnavailableException)
        {
            // A stopped agent: the families are omitted.
        }

        latest = text.ToString();
    }

    private static void WriteSets(MetricsText text, ImmutableArray<FileSet> sets)
    {
        text.Family("ha_file_set_version", "The committed version of the file set.");
        foreach (var set in sets) text.Value(set.Version, ("set", set.Name));
        text.Family("ha_file_set_state", "State of the file set on the node.");
        foreach (var set in sets)
            foreach (var on in set.Nodes) text.State(on.State, ("set", set.Name), ("node", on.Node));
    }

    private static void WriteCertificates(MetricsText text, ImmutableArray<ManagedCertificate> certificates)
    {
        text.Family("ha_certificate_state", "State of the managed certificate.");
        foreach (var certificate in certificates) text.State(certificate.State, ("certificate", certificate.Name));
        text.Family("ha_certificate_expiry_timestamp_seconds", "When the managed certificate expires, as Unix time.");
        foreach (var certificate in certificates)
            text.Value(certificate.NotAfter.ToUnixTimeSeconds(), ("certificate", certificate.Name));
    }
}
