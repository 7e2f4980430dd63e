namespace Ha.Web.Model;

/// <summary>How a review presents the risks of a change.</summary>
public static class RiskAppearance
{
    /// <summary>A script needs no flag for a removal, but a person confirms it: it may be a typing mistake.</summary>
    public static bool NeedsConfirmation(RiskReview? review) =>
        review?.Risks.Any(static risk => risk.NeedsConfirmation || risk.Kind == RiskKind.Removal) == true;

    public static string Heading(RiskReview review) => "This change " + string.Join(", and ", review.Risks
        .Where(static risk => risk.Kind != RiskKind.Unlisted).Select(static risk => risk.Kind switch
        {
            RiskKind.Removal => "stops serving a site or port",
            RiskKind.LostProtection => "takes away a protection",
            _ => risk.NeedsConfirmation ? "lets more people in" : "affects access",
        }).Distinct().DefaultIfEmpty("has unknown risks"));
}
