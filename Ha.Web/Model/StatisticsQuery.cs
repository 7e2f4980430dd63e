using Ha.Web.Client;

namespace Ha.Web.Model;

/// <summary>What the Statistics page shows.</summary>
public sealed record StatisticsQuery(StatisticsSubject Subject, StatisticsRange Range)
{
    public string Link => Url.Of("statistics", ("subject", Subject.Id), ("range", Range.Name));
}
