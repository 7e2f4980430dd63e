using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>A certificate of the committed set.</summary>
internal sealed record StoredCertificate(
    string Name, ManagedFile File, CertificateFacts Facts, AcmeRecord? Acme, string? AcmeHash)
{
    public CertificateSource Source => Acme is not null ? CertificateSource.Acme
        : Facts.IsSelfSigned ? CertificateSource.SelfSigned : CertificateSource.Upload;

    public CertificateState State(DateTimeOffset now, bool isFailing) =>
        Facts.NotAfter <= now ? CertificateState.Expired
        : isFailing ? CertificateState.Failing
        : Facts.IsPlaceholder ? CertificateState.Pending
        : RenewalSchedule.IsExpiring(Facts, now) ? CertificateState.Expiring : CertificateState.Valid;
}
