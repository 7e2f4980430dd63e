namespace Ha.Web.Model;

public sealed record StatisticsQuery(StatisticsSubject Subject, StatisticsRange Range)
{
    public string Link => Url.Of("statistics", ("subject", Subject.Id), ("range", Range.Name));
}
