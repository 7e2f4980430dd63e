namespace Ha.Core.Contracts;

/// <summary>One change by a user: a version of the configuration, of file sets, or of both.</summary>
/// <param name="Id">The configuration's version, such as <c>5.0</c>, or a set's, such as <c>haproxy@7</c>.</param>
/// <param name="At">When it was made, UTC.</param>
/// <param name="Author">The user who made it.</param>
/// <param name="Reason">The user's reason; may be empty.</param>
/// <param name="Summary">Who has changed what, in one line.</param>
/// <param name="Details">A line for each changed object or setting, without secrets; at most 20.</param>
public sealed record ChangeRecord(
    string Id, DateTimeOffset At, string Author, string Reason, string Summary, ImmutableArray<string> Details)
{
    /// <summary>The limit of <see cref="Details"/>.</summary>
    public const int MaxDetails = 20;
}

/// <summary>Asks for the change that reverses an earlier one.</summary>
/// <param name="Change">The <see cref="ChangeRecord.Id"/>.</param>
/// <param name="Restricted">Whether the caller lacks the permission <c>configure</c>.</param>
public sealed record UndoRequest(string Change, bool Restricted = false);
