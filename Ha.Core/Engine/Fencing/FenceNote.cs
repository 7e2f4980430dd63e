namespace Ha.Core.Engine.Fencing;

/// <summary>A step or problem of fencing that becomes an event.</summary>
public sealed record FenceNote(FenceNoteKind Kind, EventSeverity Severity, string Target, Message Message);
