using Microsoft.AspNetCore.Http.Metadata;

namespace Ha.Api.Rest.Requests;

/// <summary>Endpoint metadata: a PUT also accepts the object as GET returns it, and ignores its read-only fields.
/// </summary>
/// <param name="Member">The field of that response with the settings; null if they are its own fields.</param>
internal sealed record AcceptsResponse(Type Type, string? Member = null)
{
    /// <summary>Reduces such a body to its settings, before the endpoint binds it.</summary>
    public static async Task ReduceAsync(HttpContext context, RequestDelegate next)
    {
        if (context.GetEndpoint()?.Metadata is { } metadata && metadata.GetMetadata<AcceptsResponse>() is { } response)
        {
            using var sent = new MemoryStream();
            await context.Request.Body.CopyToAsync(sent, context.RequestAborted);
            context.Request.Body = new MemoryStream(
                response.Reduce(sent.ToArray(), metadata.GetMetadata<IAcceptsMetadata>()!.RequestType!));
        }

        await next(context);
    }

    private static IEnumerable<string> FieldsOf(Type type) =>
        type.GetProperties().Select(static property => JsonNamingPolicy.CamelCase.ConvertName(property.Name));

    private byte[] Reduce(byte[] body, Type settings)
    {
        try
        {
            if (JsonNode.Parse(body, null, new() { AllowDuplicateProperties = false }) is not JsonObject fields
                || FieldsOf(Type).Except(FieldsOf(settings)).Where(fields.ContainsKey).ToList() is not [_, ..] readOnly)
                return body;

            var inner = Member is null ? fields : fields[Member];
            readOnly.ForEach(name => fields.Remove(name));
            return inner is null || (inner != fields && fields.Count > 0) ? body
                : JsonSerializer.SerializeToUtf8Bytes(inner, ApiJson.Shared.JsonNode);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return body; // the endpoint reports the error
        }
    }
}
