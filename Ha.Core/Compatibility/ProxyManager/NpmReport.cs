namespace Ha.Core.Compatibility.ProxyManager;

public enum NpmOutcome
{
    Translated,

    /// <summary>It is imported, but behaves differently.</summary>
    Changed,

    Skipped,

    /// <summary>The service is in maintenance, and has all of its protection.</summary>
    Paused,

    /// <summary>The service denies every client, because it may lack some of its protection.</summary>
    Closed,
}

/// <param name="Subject">A row, such as <c>proxy host 3</c>, a file or a setting.</param>
/// <param name="Message">Quotes no password, key or argument of a directive.</param>
public sealed record NpmLine(string Subject, NpmOutcome Outcome, string Message);

/// <summary>Collects the report. A difference that many services have takes one line.</summary>
internal sealed class NpmReport
{
    private readonly List<NpmLine> lines = [];
    private readonly List<(string Setting, string Message, string Owner)> shared = [];

    public IEnumerable<NpmLine> Lines => lines.Distinct().Concat(
        from entry in shared
        group entry.Owner by (entry.Setting, entry.Message) into owners
        select new NpmLine(owners.Key.Setting, NpmOutcome.Changed,
            $"{owners.Key.Message} ({NameList.Of([.. owners.Distinct()]).Text})"));

    public static string Names(IEnumerable<string> names) =>
        NameList.Of([.. names.Distinct().Select(FileFindings.Quote)]).Text;

    public void Add(string subject, NpmOutcome outcome, string message) => lines.Add(new(subject, outcome, message));

    public void Share(string setting, string owner, string message) => shared.Add((setting, message, owner));
}
