using Microsoft.AspNetCore.Antiforgery;

namespace Ha.Web.Security;

/// <summary>Passes an archive from the first API that responds to the browser, without storing it.</summary>
internal static class BackupDownload
{
    public const string Path = "configuration/backup";

    public const string BundlePath = "configuration/support-bundle";

    private static readonly IResult Expired =
        Failure("The form has expired. Reload the page.", StatusCodes.Status400BadRequest);

    public static void MapBackupDownload(this WebApplication app)
    {
        app.MapPost($"/{Path}", SendBackupAsync).RequireAuthorization();
        app.MapPost($"/{BundlePath}", SendBundleAsync).RequireAuthorization();
    }

    private static async Task<IResult> SendBackupAsync(HttpContext context, IAntiforgery antiforgery, FeedPool feeds)
    {
        if (!await IsValidFormAsync(context, antiforgery)) return Expired;
        var form = await context.Request.ReadFormAsync(context.RequestAborted);
        return form["passphrase"] == form["repeated"]
            ? await SendAsync(context, feeds, ClusterCommand.Backup(form["passphrase"].ToString()))
            : Failure("The passphrases do not match.", StatusCodes.Status400BadRequest);
    }

    private static async Task<IResult> SendBundleAsync(HttpContext context, IAntiforgery antiforgery, FeedPool feeds) =>
        await IsValidFormAsync(context, antiforgery)
            ? await SendAsync(context, feeds, ClusterCommand.SupportBundle()) : Expired;

    private static async Task<bool> IsValidFormAsync(HttpContext context, IAntiforgery antiforgery) =>
        context.Request.HasFormContentType && await antiforgery.IsRequestValidAsync(context);

    private static async Task<IResult> SendAsync(HttpContext context, FeedPool feeds, ClusterCommand command)
    {
        var session = new ApiSession(Session.Token(context.User));
        ApiFault? last = null;
        foreach (var api in feeds.Apis)
        {
            (var response, last) = await session.DownloadAsync(
                api, command with { For = Session.From(context.User) }, context.RequestAborted);
            if (response is not null)
            {
                context.Response.RegisterForDispose(response);
                // With the length, the browser notices a download that breaks off.
                context.Response.ContentLength = response.Content.Headers.ContentLength;
                return Results.Stream(await response.Content.ReadAsStreamAsync(context.RequestAborted),
                    "application/octet-stream",
                    response.Content.Headers.ContentDisposition?.FileNameStar ?? "ha-archive");
            }

            if (last?.Kind is not (ApiFaultKind.Unreachable or ApiFaultKind.NotReady)) break;
        }

        return Failure(last?.Message ?? "", StatusCodes.Status502BadGateway);
    }

    private static IResult Failure(string reason, int status) =>
        Results.Text($"No archive was created. {reason}", statusCode: status);
}
