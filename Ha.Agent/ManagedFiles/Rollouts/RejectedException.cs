using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>Ends a request about managed files with a rejection.</summary>
internal sealed class RejectedException(ChangeRejection rejection) : Exception(rejection.Detail)
{
    public RejectedException(ChangeRejectionKind kind, string detail)
        : this(new ChangeRejection { Kind = kind, Detail = detail })
    {
    }

    public ChangeRejection Rejection => rejection;

    /// <summary>What the nodes' validators have found, if that is the cause.</summary>
    public ImmutableArray<FileError> Findings { get; init; } = [];

    public static void ThrowIf(ChangeRejection? found)
    {
        if (found is not null) throw new RejectedException(found);
    }
}
