namespace Ha.Web.Model;

public static class CertificateAppearance
{
    public static Appearance Of(ManagedCertificate certificate) =>
        certificate is { IsOrdering: true, State: not CertificateState.Expired }
            ? new(Tone.Busy, Shape.Half, "Ordering", "An ACME order is in progress.") : Of(certificate.State);

    private static Appearance Of(CertificateState state) => state switch
    {
        CertificateState.Expired => new(Tone.Bad, Shape.Square, "Expired", "Clients reject it."),
        CertificateState.Valid => new(Tone.Good, Shape.Disc, "Valid", "No action is needed."),
        CertificateState.Pending => new(Tone.Busy, Shape.Ring, "Pending", "A self-signed placeholder is served."),
        CertificateState.Failing => new(Tone.Warning, Shape.Triangle, "Order failed", "The order will be retried."),
        CertificateState.Expiring => new(Tone.Warning, Shape.Triangle, "Expiring", "Renew or replace it."),
    };

    public static string Source(ManagedCertificate certificate) => certificate.Source switch
    {
        CertificateSource.Upload => "Uploaded",
        CertificateSource.SelfSigned => "Self-signed",
        CertificateSource.Acme => certificate.Acme?.Challenge == AcmeChallenge.Dns ? "ACME, DNS-01" : "ACME, HTTP-01",
    };

    public static string Remaining(DateTimeOffset end, Moment now) => (end - now.ClusterNow) switch
    {
        { Ticks: <= 0 } => now.Ago(end),
        { Days: >= 2 } left => $"in {left.Days:N0} days",
        var left => $"in {Moment.Span(left)}",
    };
}
