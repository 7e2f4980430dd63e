namespace Ha.Web.Security;

/// <summary>
/// A sign-in form opened before the cookie keys changed fails its antiforgery check with a bare 400. This redirects the
/// user to a new form with an explanation.
/// </summary>
internal sealed class ExpiredForm(RequestDelegate next)
{
    public async Task InvokeAsync(HttpContext context)
    {
        await next(context);
        var failedSignIn = context.Response is { StatusCode: StatusCodes.Status400BadRequest, HasStarted: false }
            && HttpMethods.IsPost(context.Request.Method)
            && context.Request.Path.StartsWithSegments("/sign-in");
        if (failedSignIn) context.Response.Redirect("/sign-in?expired=true");
    }
}
