using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace Ha.Api.Rest.Documentation;

/// <summary>Documents endpoint metadata: problems, query parameters, idempotency key and token.</summary>
internal sealed class OperationRules : IOperationFilter
{
    public const string SecurityScheme = "bearer";

    public void Apply(OpenApiOperation operation, OperationFilterContext context)
    {
        var metadata = context.ApiDescription.ActionDescriptor.EndpointMetadata;
        // Any token may lack a permission, or have a limit.
        AddProblems(operation, context, metadata.OfType<PossibleProblems>().SelectMany(response => response.Types)
            .Union(metadata.OfType<IAllowAnonymous>().Any() ? [] : [ProblemType.Forbidden]));
        foreach (var known in metadata.OfType<KnownQuery>().SelectMany(query => query.Parameters))
            Describe(operation, known);
        foreach (var inPath in operation.Parameters ?? [])
            if (inPath is OpenApiParameter { In: ParameterLocation.Path, Description: null } parameter)
                parameter.Description = parameter.Name != "name" ? "The id, with slashes percent-encoded."
                    : metadata.OfType<TagsAttribute>().Any(static tags => tags.Tags.Contains("Certificates"))
                        ? "The certificate name." : "The node name.";
        foreach (var header in metadata.OfType<KnownHeader>())
        {
            (operation.Parameters ??= []).Add(new OpenApiParameter
            {
                Name = header.Name, In = ParameterLocation.Header, Description = header.Description,
                Required = header.IsRequired,
                Schema = new OpenApiSchema { Type = JsonSchemaType.String },
            });
        }
        if (metadata.OfType<AlternativeResponse>().FirstOrDefault() is { } alternative
            && operation.Responses?["200"].Content?["application/json"] is OpenApiMediaType { Schema: { } usual } body)
        {
            body.Schema = new OpenApiSchema
            {
                OneOf = [usual, context.SchemaGenerator.GenerateSchema(alternative.Type, context.SchemaRepository)],
            };
        }
        if (metadata.OfType<AcceptsResponse>().FirstOrDefault() is { } accepted
            && operation.RequestBody?.Content?["application/json"] is OpenApiMediaType { Schema: { } settings } request)
        {
            request.Example = SchemaRules.ExampleOf(metadata.OfType<IAcceptsMetadata>().Last().RequestType!);
            request.Schema = new OpenApiSchema
            {
                AnyOf = [settings, context.SchemaGenerator.GenerateSchema(accepted.Type, context.SchemaRepository)],
            };
        }

        if (metadata.OfType<TakesIdempotencyKey>().Any())
        {
            (operation.Parameters ??= []).Add(new OpenApiParameter
            {
                Name = TakesIdempotencyKey.Header, In = ParameterLocation.Header,
                Description =
                    "A unique key that the client chooses. Retries with the same key and request run only once. The " +
                    "key is retained for at least a day.",
                Schema = new OpenApiSchema { Type = JsonSchemaType.String, MinLength = 1, MaxLength = 255 },
            });
        }
        operation.Security ??= []; // an empty list says that no token is needed
        if (!metadata.OfType<IAllowAnonymous>().Any())
            operation.Security.Add(new OpenApiSecurityRequirement
            {
                [new OpenApiSecuritySchemeReference(SecurityScheme, context.Document)] = [],
            });
    }

    private static void AddProblems(
        OpenApiOperation operation, OperationFilterContext context, IEnumerable<ProblemType> types)
    {
        var schema = context.SchemaGenerator.GenerateSchema(typeof(Problem), context.SchemaRepository);
        (operation.Responses ??= [])["default"] = new OpenApiResponse
        {
            Description = $"`{ProblemType.OtherError.Uri}`: The URL is too long, or the upload has timed out.",
            Content = new Dictionary<string, IOpenApiMediaType>(StringComparer.Ordinal)
            {
                [ProblemResult.MediaType] = new OpenApiMediaType { Schema = schema },
            },
        };
        foreach (var status in types.GroupBy(type => type.Status).OrderBy(group => group.Key))
        {
            operation.Responses.Remove(status.Key.ToString());
            operation.Responses.Add(status.Key.ToString(), new OpenApiResponse
            {
                Description = string.Join("\n\n", status.Select(type => $"`{type.Uri}`: {type.Title}.")),
                Content = new Dictionary<string, IOpenApiMediaType>(StringComparer.Ordinal)
                {
                    [ProblemResult.MediaType] = new OpenApiMediaType
                    {
                        Schema = schema,
                        Examples = status.ToDictionary(type => type.Code, type => (IOpenApiExample)new OpenApiExample
                        {
                            Summary = type.Title, Value = Example(type, context.ApiDescription.RelativePath),
                        }, StringComparer.Ordinal),
                    },
                },
            });
        }
    }

    private static JsonObject Example(ProblemType type, string? path) => new()
    {
        ["type"] = type.Uri, ["title"] = type.Title, ["status"] = type.Status, ["code"] = type.Code,
        ["detail"] = type.Help, ["instance"] = $"/{path}", ["traceId"] = "4bf92f3577b34da6a3ce929d0e0e4736",
        ["retryable"] = type.Retryable, ["errors"] = new JsonArray(),
    };

    private static void Describe(OpenApiOperation operation, KnownParameter known)
    {
        if (!known.IsBound)
        {
            (operation.Parameters ??= []).Add(new OpenApiParameter
            {
                Name = known.Name, In = ParameterLocation.Query,
                Schema = new OpenApiSchema { Type = JsonSchemaType.String },
            });
        }

        if (operation.Parameters?.OfType<OpenApiParameter>()
            .SingleOrDefault(parameter => parameter.Name == known.Name) is not { } parameter)
            throw new InvalidOperationException($"{operation.OperationId} has no query parameter '{known.Name}'.");
        parameter.Description = known.Description;
        parameter.Required = known.IsRequired;
        if (parameter.Schema is not OpenApiSchema schema) return;
        if (known.Limits is { } limits)
        {
            parameter.Schema = new OpenApiSchema
            {
                Type = JsonSchemaType.Integer,
                Minimum = $"{limits.Min}",
                Maximum = $"{limits.Max}",
                Default = limits.Usual,
            };
        }
        else if (known.IsNumber)
        {
            parameter.Schema = new OpenApiSchema { Type = JsonSchemaType.Integer, Format = "int64", Minimum = "0" };
        }
        else if (!known.Choices.IsDefaultOrEmpty)
        {
            var words = (schema.Items as OpenApiSchema) ?? schema;
            words.Enum = [.. known.Choices.Select(word => (JsonNode)word)];
        }
    }
}
