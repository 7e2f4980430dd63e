using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.Options;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace Ha.Api.Rest.Documentation;

/// <summary>Serves /openapi/v1.json and Swagger UI at /swagger. Neither contains cluster data.</summary>
internal static class OpenApiDocument
{
    private const string Name = "v1";

    // The API calls commands "operations"; internal type names must not change the public ones.
    private static readonly Dictionary<Type, string> PublicNames = new()
    {
        [typeof(CommandSnapshot)] = "OperationSnapshot",
        [typeof(CommandState)] = "OperationState",
        [typeof(CommandStep)] = "OperationStep",
        // Otherwise it has the name of a health check in the configuration.
        [typeof(ConfigurationCheck)] = "DocumentCheck",
    };

    // In a branch, because Swashbuckle's middleware creates a generator for every request that passes it.
    public static void UseOpenApiDocument(this WebApplication app) => app.UseWhen(IsForDocumentation, Serve);

    public static void AddTo(IServiceCollection parts)
    {
        // Use the JSON options of the responses; the generator would read those of MVC, which is not used.
        parts.AddTransient<ISerializerDataContractResolver>(provider => new JsonSerializerDataContractResolver(
            provider.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions));
        parts.AddEndpointsApiExplorer();
        parts.AddSwaggerGen(swagger =>
        {
            swagger.SwaggerDoc(Name, new OpenApiInfo
            {
                Title = "HaAppliance API",
                Version = Name,
                Description =
                    "Monitor and control an HaAppliance high-availability cluster. Every node serves this API with " +
                    "its own view of the whole cluster. Errors are application/problem+json, and their 'type' links " +
                    "to a help text. Enumerations may gain values.",
                License = new OpenApiLicense { Name = "All rights reserved", Identifier = "LicenseRef-HaAppliance" },
            });
            swagger.AddServer(new OpenApiServer { Url = "/", Description =
                "The local node, which receives the request." });
            swagger.AddSecurityDefinition(OperationRules.SecurityScheme, new OpenApiSecurityScheme
            {
                Type = SecuritySchemeType.Http,
                Scheme = "bearer",
                Description = "A session token, a named API token, or the token in /etc/ha-appliance/api-token.",
            });
            swagger.DescribeAllParametersInCamelCase();
            swagger.SupportNonNullableReferenceTypes();
            swagger.NonNullableReferenceTypesAsRequired();
            swagger.CustomSchemaIds(SchemaName);
            foreach (var file in Directory.GetFiles(AppContext.BaseDirectory, "*.xml")
                .Where(file => Path.GetFileName(file) is "Ha.Core.xml" or "ha-api.xml"))
                swagger.IncludeXmlComments(file);
            swagger.MapType<ConfigurationDocument>(ConfigurationSchemas.Reference<ConfigurationDocument>);
            swagger.MapType<ApplianceDocument>(ConfigurationSchemas.Reference<ApplianceDocument>);
            swagger.MapType<ReadOnlyMemory<byte>>(static () =>
                new OpenApiSchema { Type = JsonSchemaType.String, Format = "byte" });
            swagger.DocumentFilter<ConfigurationSchemas>();
            swagger.DocumentFilter<TagDescriptions>();
            swagger.SchemaFilter<SchemaRules>();
            swagger.OperationFilter<OperationRules>();
        });
    }

    private static bool IsForDocumentation(HttpContext context) =>
        context.Request.Path.StartsWithSegments("/openapi", StringComparison.OrdinalIgnoreCase)
        || context.Request.Path.StartsWithSegments("/swagger", StringComparison.OrdinalIgnoreCase);

    private static void Serve(IApplicationBuilder app)
    {
        app.UseSwagger(swagger =>
        {
            swagger.RouteTemplate = "openapi/{documentName}.json";
            swagger.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
        });
        app.UseSwaggerUI(swagger =>
        {
            swagger.RoutePrefix = "swagger";
            swagger.DocumentTitle = "HaAppliance API";
            swagger.SwaggerEndpoint($"/openapi/{Name}.json", Name);
        });
    }

    private static string SchemaName(Type type) => PublicNames.TryGetValue(type, out var name) ? name
        : type.IsGenericType
            ? string.Concat(type.GetGenericArguments().Select(SchemaName)) + type.Name.Split('`')[0]
            : type.Name;
}
