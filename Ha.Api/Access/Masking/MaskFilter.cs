using Ha.Api.Access.Users;
using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Api.Access.Masking;

/// <summary>Masks every REST response for a caller without the permission <c>configure</c>.</summary>
internal static class MaskFilter
{
    /// <summary>The mask of a request, for results that write themselves; null when the caller may see all.</summary>
    public static SecretMask? MaskOf(HttpContext context) => context.Features.Get<SecretMask>();

    public static async Task<SecretMask?> ChooseAsync(HttpContext context)
    {
        if (Rights.Has(context.User, Right.Configure)) return null;
        var mask = await context.RequestServices.GetRequiredService<KnownSecrets>().MaskAsync(context.RequestAborted);
        context.Features.Set(mask);
        // Only the rejection of a command can quote what the agent knows.
        context.Features.Set<ProblemMask>(problem =>
            (Rights.Changes(context.GetEndpoint()?.Metadata ?? EndpointMetadataCollection.Empty)
                ? mask : mask.ForEchoes).Apply(problem));
        return mask;
    }

    public static async ValueTask<object?> ApplyAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        if (await ChooseAsync(call.HttpContext) is not { } mask) return await next(call);
        for (var i = 0; i < call.Arguments.Count; i++) call.Arguments[i] = Resolve(call.Arguments[i], mask.Ids);
        var result = await next(call);
        // The configuration may have changed while the endpoint ran.
        mask = (await ChooseAsync(call.HttpContext))!;
        while (result is INestedHttpResult nested) result = nested.Result;
        if (((result as Created<Person>)?.Location ?? (result as Created<DrillReport>)?.Location) is { } location)
            call.HttpContext.Response.Headers.Location = location;
        return result is IValueHttpResult { Value: { } value } and IStatusCodeHttpResult response
            ? Results.Json(value, mask.Json, statusCode: response.StatusCode) : result;
    }

    private static object? Resolve(object? argument, ScriptIds ids) => argument switch
    {
        string id => ids.Resolve(id),
        TakeoverRequest { Group: { } group } request => request with { Group = ids.Resolve(group) },
        DrillRequest { Group: { } group } request => request with { Group = ids.Resolve(group) },
        SimulationRequest { FailResources: { } failed } request =>
            request with { FailResources = [.. failed.Select(id => ids.Resolve(id ?? ""))] },
        _ => argument,
    };
}
