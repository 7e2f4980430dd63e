using System.Reflection;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Ha.Core.Contracts;
using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;

namespace Ha.Api.Rest.Documentation;

/// <summary>Marks non-nullable properties as required, and adds examples to bodies.</summary>
internal sealed partial class SchemaRules : ISchemaFilter
{
    private static readonly Dictionary<Type, string> Examples = new()
    {
        [typeof(ModeChange)] = """{"mode":"standby","reason":"kernel update"}""",
        [typeof(TakeoverRequest)] =
            """{"group":"vip","from":"s1","to":"s2","reason":"patching s1"}""",
        [typeof(ServerStateChange)] =
            """{"state":"drain","until":"2026-11-22T12:30:00Z","reason":"kernel update of web1"}""",
        [typeof(RollBackRequest)] = """{"version":"2.0","reason":"the new check was wrong"}""",
        [typeof(ResolveRequest)] = """{"node":"s2","name":"services/shop"}""",
        [typeof(WebhookSettings)] = """{"url":"https://alerts.example.com/ha","minimumSeverity":"warning"}""",
        [typeof(PersonSettings)] = """{"name":"anna","rights":["operate"]}""",
        [typeof(NewAccount)] = """{"name":"anna","password":"a long passphrase","role":"operator"}""",
        [typeof(MailServerSettings)] =
            """{"host":"mail.example.com","from":"ha@example.com","user":"ha","password":"secret"}""",
        [typeof(UrlSetting)] = """{"url":"https://example.com/path"}""",
        [typeof(SilenceRequest)] = """{"until":"2026-11-22T14:00:00Z","reason":"database migration"}""",
        [typeof(CleanupRequest)] = """{"reason":"the disk was replaced"}""",
        [typeof(FileChangeRequest)] = """{"path":"/etc/haproxy/haproxy.cfg","reason":"keep the nodes identical"}""",
        [typeof(FileSetDefinition)] =
            """{"directories":["/etc/nginx"],"validate":["nginx","-t"],"reload":["systemctl","reload","nginx"]}""",
        [typeof(ServiceDefinition)] =
            """{"id":"shop","listen":["192.168.1.100:8081"],"servers":[{"address":"192.168.1.2:80"}]}""",
        [typeof(CertificateSettings)] = """{"source":"selfSigned","names":["shop.example.com"]}""",
        [typeof(AcmeSettings)] = """{"email":"admin@example.com","acceptTerms":true,"challenge":"http"}""",
        [typeof(DashboardCertificate)] = """{"name":"dashboard"}""",
    };

    // Request bodies whose lists and flags may be omitted.
    private static readonly HashSet<Type> WithDefaults =
        [typeof(FileSetDefinition), typeof(ServiceDefinition), typeof(CertificateSettings), typeof(AcmeSettings)];

    public static JsonNode? ExampleOf(Type type) =>
        Examples.TryGetValue(type, out var example) ? JsonNode.Parse(example) : null;

    public void Apply(IOpenApiSchema schema, SchemaFilterContext context)
    {
        schema.Description = Plain(schema.Description);
        if (schema is not OpenApiSchema own) return;
        if (ExampleOf(context.Type) is { } example) own.Examples = [example];
        if (own.Properties is null) return;
        foreach (var (name, property) in own.Properties)
        {
            property.Description = Plain(property.Description);
            if (property.Type is { } type && type.HasFlag(JsonSchemaType.Null)) continue;
            if (property is OpenApiSchema { AnyOf.Count: > 0 } or OpenApiSchema { OneOf.Count: > 0 }) continue;
            if (MayBeOmitted(context.Type, name)) own.Required?.Remove(name);
            else (own.Required ??= new HashSet<string>(StringComparer.Ordinal)).Add(name);
        }

        if (!WithDefaults.Contains(context.Type)) return;
        own.Required?.IntersectWith(HaJson.Default.GetTypeInfo(context.Type)!.Properties
            .Where(static property => property.IsRequired).Select(static property => property.Name));
    }

    // The comments refer to members by their full names in C#; readers of the document know them as fields.
    private static string? Plain(string? description) => description is null
        ? null
        : FullName().Replace(description, name => JsonNamingPolicy.CamelCase.ConvertName(name.Groups["member"].Value));

    [GeneratedRegex(@"\bHa\.[\w.]*\.(?<member>\w+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex FullName();

    // A reference to another schema does not say whether it may be null: the property does.
    private static bool MayBeOmitted(Type type, string name)
    {
        var property = type.GetProperties()
            .Single(candidate => string.Equals(candidate.Name, name, StringComparison.OrdinalIgnoreCase));
        return Nullable.GetUnderlyingType(property.PropertyType) is not null
            || property.GetCustomAttribute<JsonIgnoreAttribute>()?.Condition == JsonIgnoreCondition.WhenWritingDefault
            || (!property.PropertyType.IsValueType
                && new NullabilityInfoContext().Create(property).ReadState == NullabilityState.Nullable);
    }
}
