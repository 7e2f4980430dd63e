using Microsoft.AspNetCore.Components;

namespace Ha.Web.Components.Forms;

/// <summary>A labeled form control that shows the errors of one JSON pointer.</summary>
public abstract class Field : ComponentBase, IDisposable
{
    /// <summary>The JSON pointer into the request body. It also determines the element's id.</summary>
    [Parameter, EditorRequired]
    public string For { get; set; } = "";

    [Parameter, EditorRequired]
    public string Label { get; set; } = "";

    [Parameter]
    public string? Hint { get; set; }

    /// <summary>A CSS class for the width: <c>narrow</c>, <c>double</c> or <c>full</c>.</summary>
    [Parameter]
    public string? Width { get; set; }

    /// <summary>Further attributes of the control.</summary>
    [Parameter(CaptureUnmatchedValues = true)]
    public Dictionary<string, object?>? Extra { get; set; }

    [CascadingParameter]
    protected FormState Form { get; set; } = default!;

    protected string Id => Form.IdOf(For);

    protected string Error => Form.ErrorOf(this);

    protected Dictionary<string, object?> Attributes => new(Extra ?? [])
    {
        ["id"] = Id,
        ["data-public"] = Form.IsPublic(For),
        ["aria-invalid"] = Error.Length > 0 ? "true" : null,
        ["aria-describedby"] = Error.Length > 0 ? $"{Id}-error" : Hint is null ? null : $"{Id}-hint",
    };

    /// <summary>Fetches input that events do not deliver, before the form is submitted.</summary>
    public virtual Task CollectAsync() => Task.CompletedTask;

    public void Dispose()
    {
        Form.Fields.Remove(this);
        GC.SuppressFinalize(this);
    }

    protected override void OnInitialized() => Form.Fields.Add(this);
}
