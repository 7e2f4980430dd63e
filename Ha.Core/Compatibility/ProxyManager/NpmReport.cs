namespace Ha.Core.Compatibility.ProxyManager;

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
