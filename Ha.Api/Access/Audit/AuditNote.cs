using Ha.Core.Contracts;

namespace Ha.Api.Access.Audit;

/// <summary>What an endpoint contributes to the audit log entry of its request.</summary>
internal sealed class AuditNote
{
    /// <summary>Replaces a value that may be secret.</summary>
    public const string Changed = "changed";

    /// <summary>Default: the endpoint's summary.</summary>
    public string? What { get; set; }

    public string? Reason { get; set; }

    /// <summary>Default: the target that the route names.</summary>
    public AuditTarget? Target { get; set; }

    /// <summary>Whether the request only previews a change, and so gets no entry.</summary>
    public bool IsDryRun { get; set; }

    public List<AuditChange> Changes { get; } = [];

    /// <summary>For a request that changes several objects: the entries that replace this one.</summary>
    public List<AuditNote> Parts { get; } = [];

    public static AuditNote Of(HttpContext context)
    {
        if (context.Features.Get<AuditNote>() is { } known) return known;
        var note = new AuditNote();
        context.Features.Set(note);
        return note;
    }

    /// <summary>An enumeration value as the JSON spells it.</summary>
    public static string? Word(Enum? value) =>
        value is null ? null : JsonNamingPolicy.CamelCase.ConvertName(value.ToString());

    public static string? Word(bool? value) => value switch { null => null, true => "true", false => "false" };

    /// <summary>Adds a change if the values differ.</summary>
    public void Compare(string name, string? old, string? @new)
    {
        if (old != @new) Changes.Add(new(name, old, @new));
    }

    /// <summary>Adds a requested value if there is one, even if the target has it already.</summary>
    public void Set(string name, string? value, string? old = null)
    {
        if (value is not null) Changes.Add(new(name, old == value ? null : old, value));
    }
}
