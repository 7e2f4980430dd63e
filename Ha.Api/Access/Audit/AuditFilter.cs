namespace Ha.Api.Access.Audit;

/// <summary>Selects audit log entries by user, by node and by the words of a search. Null matches all.</summary>
internal sealed record AuditFilter(string LocalNode, string? Actor = null, string? Node = null, string? Text = null)
{
    public IQueryable<AuditRow> Apply(IQueryable<AuditRow> rows)
    {
        foreach (var word in Text?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [])
        {
            var pattern = $"%{word.Replace("!", "!!").Replace("%", "!%").Replace("_", "!_")}%";
            rows = rows.Where(row => EF.Functions.Like(row.Actor + " " + row.What + " " + row.TargetKind + " "
                + row.TargetName + " " + row.Reason + " " + (row.For ?? row.From), pattern, "!"));
        }

        return rows.Where(
            row => (Actor == null || row.Actor == Actor) && (Node == null || (row.Node ?? LocalNode) == Node));
    }
}
