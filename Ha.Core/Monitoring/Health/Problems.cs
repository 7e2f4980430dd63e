namespace Ha.Core.Monitoring.Health;

/// <summary>Creates the problems of cluster health from catalog messages.</summary>
internal static class Problems
{
    private const string ServiceTopic = "service/";

    public static VerdictProblem Warning(string subject, Message message, Message? remedy = null) =>
        Of(VerdictLevel.Warning, subject, message, remedy);

    public static VerdictProblem Down(string subject, Message message, Message? remedy = null) =>
        Of(VerdictLevel.Down, subject, message, remedy);

    public static VerdictProblem Unknown(string subject, Message message, Message? remedy = null) =>
        Of(VerdictLevel.Unknown, subject, message, remedy);

    /// <summary>Distinguishes the problem from others with the same code and subject.</summary>
    public static VerdictProblem About(this VerdictProblem problem, string detail) =>
        problem with { Id = $"{problem.Id}/{detail}" };

    public static VerdictProblem On(this VerdictProblem problem, string node) =>
        (problem.Subject == node ? problem : problem.About(node)) with { Node = node };

    public static VerdictProblem WithRemedy(this VerdictProblem problem, Message remedy) =>
        problem with { Remedy = remedy.Text, RemedyCode = remedy.Code };

    public static VerdictProblem OfService(this VerdictProblem problem, string service) =>
        problem with { Service = service, Topic = TopicOf(service) };

    /// <summary>The topic of the problems and outages of one service, or of one backend of the user's files.</summary>
    public static string TopicOf(string service) => ServiceTopic + service;

    public static bool IsServiceTopic(string? topic) =>
        topic?.StartsWith(ServiceTopic, StringComparison.Ordinal) == true;

    /// <summary>Whether the problem is a failure, which planned work can cause, and not a standing defect.</summary>
    public static bool IsFailure(this VerdictProblem problem) => problem.Topic is null
        || (IsServiceTopic(problem.Topic) && !problem.Is(nameof(ClusterHealthMessages.HealthServiceFinding)));

    /// <summary>Whether the catalog entry with this method name describes the problem.</summary>
    public static bool Is(this VerdictProblem problem, string entry) => problem.Code == Message.CodeOf(entry);

    private static VerdictProblem Of(VerdictLevel level, string subject, Message message, Message? remedy) =>
        new(level, subject, message.Text, remedy?.Text)
        {
            Code = message.Code, RemedyCode = remedy?.Code, Id = $"{message.Code}/{subject}",
        };
}
