namespace Ha.Core.Engine.State;

internal enum ReportRequest
{
    Changes,

    /// <summary>A peer lacks the report that an incremental one would be based on.</summary>
    Full,
}

/// <summary>The inbox of the report exchange. Requests coalesce.</summary>
internal sealed class ReportRequests
{
    public bool IsDue { get; private set; } = true;

    public bool IsFullDue { get; private set; }

    public void Post(ReportRequest request) => (IsDue, IsFullDue) = (true, IsFullDue || request == ReportRequest.Full);

    public void Take() => IsDue = false;

    public void NoteFullReport() => IsFullDue = false;
}
