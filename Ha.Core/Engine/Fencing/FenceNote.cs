namespace Ha.Core.Engine.Fencing;

/// <summary>A step or problem of fencing that becomes an event.</summary>
/// <param name="Kind">What it is about.</param>
/// <param name="Severity">The severity of the event.</param>
/// <param name="Target">The node that is fenced.</param>
/// <param name="Message">The message of the event.</param>
public sealed record FenceNote(FenceNoteKind Kind, EventSeverity Severity, string Target, Message Message);
