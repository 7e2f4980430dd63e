namespace Ha.Web.Model;

/// <summary>A control whose value only the API can judge. Its error closes the dialog, and appears below it.</summary>
/// <param name="place">The JSON pointer into the request body.</param>
public sealed class CheckedInput(string id, string place)
{
    public string Id => id;

    public string Error { get; private set; } = "";

    public Dictionary<string, object> Attributes => Error.Length == 0 ? new() { ["id"] = Id }
        : new() { ["id"] = Id, ["aria-invalid"] = "true", ["aria-describedby"] = $"{Id}-error" };

    /// <summary>Replaces the error with that of a response. Returns whether it has one for this control.</summary>
    public bool Show(ApiFault? fault)
    {
        Error = fault?.Errors.FirstOrDefault(error => error.Pointer == place)?.Detail ?? "";
        return Error.Length > 0;
    }
}
