using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;

namespace Ha.Web.Model;

/// <summary>The filters of the request log. All are in the page's URL, so that it can be shared.</summary>
/// <param name="Service">An id, <see cref="RequestLogQuery.NoService"/>, or null for all requests.</param>
public sealed record RequestFilter(string? Service)
{
    /// <summary>The <see cref="Status"/> that selects server errors and abnormal ends.</summary>
    public const string Failed = "failed";

    public const string ExportPath = "services/log/export";

    public string? Text { get; init; }

    public string? Status { get; init; }

    public string? Server { get; init; }

    public string? SlowerThanMs { get; init; }

    public DateTimeOffset? From { get; init; }

    public DateTimeOffset? To { get; init; }

    public bool IsOfOneService => Service is not (null or RequestLogQuery.NoService);

    public bool IsNarrow => this != new RequestFilter(Service);

    public string Link => LinkTo("services/log");

    public string Path => IsOfOneService ? ApiQuery($"{ServicePlan.UrlOf(Service!)}/requests")
        : ApiQuery(Url.Of("api/v1/requests", ("service", Service)));

    public string ClientsPath => ApiQuery(Url.Of("api/v1/requests/clients", ("service", Service)));

    public string CsvPath => ApiQuery(Url.Of("api/v1/requests/export", ("service", Service)));

    /// <summary>Reads the query of a link, ignoring invalid times.</summary>
    public static RequestFilter Parse(string? query)
    {
        var values = QueryHelpers.ParseQuery(query);
        return new(One("id"))
        {
            Text = One("text"), Status = One("status"), Server = One("server"), From = Time("from"), To = Time("to"),
            SlowerThanMs = One("slowerThanMs"),
        };

        string? One(string name) => FormText.Optional(values.GetValueOrDefault(name).FirstOrDefault());

        DateTimeOffset? Time(string name) => DateTimeOffset.TryParse(
            One(name), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;
    }

    public string LinkTo(string path) => WithCommon(Url.Of(path, ("id", Service), ("status", Status)));

    private static string? Show(DateTimeOffset? time) => time?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.FFFFFF'Z'");

    private string ApiQuery(string path) =>
        WithCommon(Status == Failed ? Url.Of(path, (Failed, "true")) : Url.Of(path, ("status", Status)));

    private string WithCommon(string path) => Url.Of(path,
        ("text", Text), ("server", Server), ("slowerThanMs", SlowerThanMs), ("from", Show(From)), ("to", Show(To)));
}
