using Ha.Core.Contracts;

namespace Ha.Api.Rest.Requests;

/// <summary>The query parameters with which a caller accepts the risks of a change.</summary>
internal static class ConfirmationQuery
{
    public static readonly KnownParameter Confirm = new("confirm",
        "Accept that the change lets more people in. This overrides no other check.", ["true", "false"])
    {
        IsBound = false,
    };

    public static readonly KnownParameter BaseVersion = new("baseVersion",
        "The 'baseVersion' of the reviewed risks. If the configuration has changed since, 'confirm' does not count.")
    {
        IsBound = false,
    };

    public static Confirmation? Of(HttpRequest request) =>
        request.Query[Confirm.Name] == "true" ? new(request.Query[BaseVersion.Name]) : null;
}
