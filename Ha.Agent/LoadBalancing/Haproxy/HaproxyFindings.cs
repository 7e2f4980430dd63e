using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Derives from the status of an HAProxy what its administrator has to fix.</summary>
internal static class HaproxyFindings
{
    /// <summary>At most one finding of each kind.</summary>
    public static IEnumerable<ServiceFinding> Of(HaproxyStatus status)
    {
        var (node, id) = (status.Node, status.Resource);
        if (status.ForeignPid is { } process)
        {
            yield return new(node, id, ServiceFinding.SecondInstance,
                HaproxyMessages.HaproxyUnmanagedInstance(node, process, status.IsRunning).Text,
                HaproxyMessages.HaproxyUnmanagedRemedy(node, process).Text);
        }

        if (status is { Process: not null, Frontends.IsEmpty: true })
        {
            yield return new(node, id, ServiceFinding.NoFrontend,
                HaproxyMessages.HaproxyNoFrontend(node).Text,
                HaproxyMessages.HaproxyNoFrontendRemedy(id, node, status.Configuration.Path.Split(' ')[0]).Text);
        }

        if (status.Process is { MaxConnections: > 0 and var limit } worker && worker.Connections >= limit)
        {
            yield return new(node, id, ServiceFinding.ConnectionLimit, HaproxyMessages.HaproxyFull(node, limit).Text,
                HaproxyMessages.HaproxyFullRemedy(status.Configuration.Path.Split(' ')[0]).Text);
        }

        if (status.IsProgramReplaced)
        {
            yield return new(node, id, ServiceFinding.OutdatedProgram,
                HaproxyMessages.HaproxyOutdatedBinary(node).Text,
                HaproxyMessages.HaproxyOutdatedBinaryRemedy(id, node).Text);
        }

        if (status.Configuration.EndingCertificates is [var first, .. var others])
        {
            var validity = CertificateEnds.Validity(first, status.At);
            yield return new(node, id, ServiceFinding.CertificateExpiry,
                HaproxyFileMessages.HaproxyCertificateProblem(node, first.Path, validity, others.Length).Text,
                HaproxyFileMessages.HaproxyCertificateRemedy(id, node).Text)
            {
                IsUrgent = true, HasExpired = first.EndsAt <= status.At,
            };
        }
    }
}
