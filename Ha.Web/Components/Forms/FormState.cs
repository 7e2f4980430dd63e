namespace Ha.Web.Components.Forms;

/// <summary>The fields of a form and their errors, which are matched by JSON pointer.</summary>
/// <param name="name">The prefix of the fields' element ids.</param>
/// <param name="isPublic">Whether the browser may store the text of the field with a pointer. By default it may not.
/// </param>
public sealed class FormState(string name, Func<string, bool>? isPublic = null)
{
    public string Name => name;

    public List<Field> Fields { get; } = [];

    public List<ProblemError> Errors { get; } = [];

    /// <summary>Why the API rejected the last request.</summary>
    public ApiFault? Fault { get; private set; }

    public bool HasFailed => Fault is not null || Errors.Count > 0;

    /// <summary>The errors that belong to no field.</summary>
    public IEnumerable<ProblemError> OtherErrors => Errors.Where(error => OwnerOf(error) is null);

    public string IdOf(string pointer) => name + pointer.Replace('/', '-');

    public bool IsPublic(string pointer) => isPublic?.Invoke(pointer) ?? false;

    public string ErrorOf(Field field) =>
        string.Join('\n', Errors.Where(error => OwnerOf(error) == field).Select(static error => error.Detail));

    /// <summary>Replaces the errors with those of a response.</summary>
    public void Show(ApiFault? fault)
    {
        Fault = fault;
        Errors.Clear();
        Errors.AddRange(fault?.Errors ?? []);
    }

    /// <summary>Removes a row, and the errors, whose indexes would point to other rows.</summary>
    public void RemoveRow<T>(List<T> rows, T row)
    {
        rows.Remove(row);
        Show(null);
    }

    private Field? OwnerOf(ProblemError error) => Fields
        .Where(field => $"{error.Pointer}/".StartsWith($"{field.For}/", StringComparison.Ordinal))
        .MaxBy(static field => field.For.Length);
}
