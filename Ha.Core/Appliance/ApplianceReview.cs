using Ha.Core.Configuration.Reading;

namespace Ha.Core.Appliance;

/// <summary>Collects what a document would change, and why it cannot be applied.</summary>
public sealed class ApplianceReview(bool prunes)
{
    private const int MaxWarnings = 50;

    private readonly List<string> kept = [];

    public List<ObjectChange> Changes { get; } = [];

    /// <summary>With pointers into the document.</summary>
    public List<ProblemError> Errors { get; } = [];

    public List<string> Warnings { get; } = [];

    public ApplyResult Result => new([.. Changes], [.. kept], [.. Warnings.Distinct().Take(MaxWarnings)]);

    public ChangeRejection? Rejection => Errors.Count == 0 ? null : Invalid(Errors);

    /// <summary>A secret as the single requests take it: null keeps the stored one.</summary>
    public static string? Unmasked(string? secret) => secret == SecretParameters.Hidden ? null : secret;

    public static AcmeSettings Masked(AcmeSettings acme) => acme with
    {
        DnsCredentials = [.. acme.DnsCredentials.Select(static _ => SecretParameters.Hidden)],
        EabMacKey = acme.EabMacKey is null ? null : SecretParameters.Hidden,
    };

    public static ProblemError NothingStored(string pointer) => new(pointer,
        $"{SecretParameters.Hidden} matches no stored secret; give the value or a reference, as "
        + "`ha-agent export --secrets DIR` writes it");

    public static ChangeRejection Invalid(IEnumerable<ProblemError> errors) => new()
    {
        Kind = ChangeRejectionKind.Invalid, Errors = [.. errors.Take(DocumentFindings.Limit)],
        Detail = "the change was rejected, and nothing was changed",
    };

    /// <summary>Whether an object that its section omits is deleted. Otherwise it is listed as kept.</summary>
    public bool Prunes(string name)
    {
        if (!prunes) kept.Add(name);
        return prunes;
    }

    /// <summary>Adds errors whose pointers are relative to an object; false if there are none.</summary>
    public bool Reject(string pointer, params IEnumerable<ProblemError> errors)
    {
        var known = Errors.Count;
        Errors.AddRange(errors.Select(error => error with { Pointer = pointer + error.Pointer }));
        return Errors.Count > known;
    }
}
