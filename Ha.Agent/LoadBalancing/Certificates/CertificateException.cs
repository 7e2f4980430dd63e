using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>A request about certificates is rejected. The message never quotes a key, password or credential.</summary>
internal sealed class CertificateException(ChangeRejectionKind kind, string message) : Exception(message)
{
    public CertificateException(string pointer, string message) : this(ChangeRejectionKind.Invalid, message) =>
        Rejection = Rejection with { Errors = [new(pointer, message)] };

    public ChangeRejection Rejection { get; } = new() { Kind = kind, Detail = message };
}
