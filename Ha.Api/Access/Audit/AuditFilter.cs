namespace Ha.Api.Access.Audit;

/// <summary>Selects audit log entries by user and by node. Null matches all.</summary>
internal sealed record AuditFilter(string LocalNode, string? Actor = null, string? Node = null)
{
    public IQueryable<AuditRow> Apply(IQueryable<AuditRow> rows) =>
        rows.Where(row => (Actor == null || row.Actor == Actor) && (Node == null || (row.Node ?? LocalNode) == Node));
}
