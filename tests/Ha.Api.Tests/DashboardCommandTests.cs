using System.Reflection;
using System.Text.Json;
using Ha.Web.Client;

namespace Ha.Api.Tests;

/// <summary>No button without a public endpoint: what the dashboard sends is what the document describes.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed class DashboardCommandTests(SharedApi shared)
{
    public static TheoryData<string> Commands =>
    [
        .. typeof(ClusterCommand).GetMethods(BindingFlags.Public | BindingFlags.Static)
            .Where(method => method.ReturnType == typeof(ClusterCommand)).Select(method => method.Name),
    ];

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task Button_HasAnEndpointThatKnowsAllItSends(string name)
    {
        using var document = JsonDocument.Parse(await shared.Api.OpenApiAsync());
        var command = Build(typeof(ClusterCommand).GetMethod(name)!);
        var parts = command.Path.Split('?');
        var path = document.RootElement.GetProperty("paths").EnumerateObject()
            .Single(one => IsOf(one.Name, "/" + parts[0]) && one.Value.TryGetProperty(Verb(command), out _));
        var operation = path.Value.GetProperty(Verb(command));

        var known = operation.TryGetProperty("parameters", out var parameters)
            ? parameters.EnumerateArray().Select(one => one.GetProperty("name").GetString()).ToList() : [];
        Assert.All(parts.Skip(1).SelectMany(query => query.Split('&')),
            one => Assert.Contains(one.Split('=')[0], known));
        if (command.Body is null or DocumentText) return;
        var fields = Fields(document.RootElement, operation);
        var sent = JsonSerializer.SerializeToElement(command.Body, command.Body.GetType(), JsonSerializerOptions.Web);
        Assert.All(sent.EnumerateObject(), field => Assert.Contains(field.Name, fields));
    }

    private static string Verb(ClusterCommand command) => command.Method.Method.ToLowerInvariant();

    // Where a name stands in the path that was sent, the documented one has a parameter.
    private static bool IsOf(string documented, string sent)
    {
        string[] words = documented.Split('/'), others = sent.Split('/');
        return words.Length == others.Length
            && words.Zip(others).All(pair => pair.First == pair.Second || pair.First.StartsWith('{'));
    }

    private static List<string> Fields(JsonElement root, JsonElement operation)
    {
        var schema = operation.GetProperty("requestBody").GetProperty("content").GetProperty("application/json")
            .GetProperty("schema");
        if (schema.TryGetProperty("oneOf", out var choice)) schema = choice.EnumerateArray().Last();
        if (schema.TryGetProperty("anyOf", out choice)) schema = choice[0];
        var name = schema.GetProperty("$ref").GetString()!.Split('/')[^1];
        return [.. root.GetProperty("components").GetProperty("schemas").GetProperty(name).GetProperty("properties")
            .EnumerateObject().Select(one => one.Name)];
    }

    private static ClusterCommand Build(MethodInfo method) =>
        (ClusterCommand)method.Invoke(null, [.. method.GetParameters().Select(one => Value(one.ParameterType))])!;

    private static object Value(Type type) => type switch
    {
        _ when type == typeof(string) => "a word",
        _ when type == typeof(bool) => true,
        _ when type == typeof(DateTimeOffset?) => DateTimeOffset.UnixEpoch,
        _ when type == typeof(DocumentText) => new DocumentText(default, "1.0"),
        _ when type == typeof(ServerStateChange) => new ServerStateChange
        {
            State = HaproxyServerAdmin.Drain, Weight = 1, ConfiguredWeight = true, Until = DateTimeOffset.UnixEpoch,
            Resource = "haproxy", Reason = "why",
        },
        _ when type == typeof(long) => 7L,
        _ when type == typeof(uint) => 7U,
        _ when type == typeof(FenceAction) => FenceAction.Reboot,
        _ when type == typeof(WebhookSettings) => new WebhookSettings
        {
            Url = "https://alerts.example.com/", Format = WebhookFormat.Slack, Enabled = true, Kinds = [],
            MinimumSeverity = EventSeverity.Error,
        },
        _ when type == typeof(PersonSettings) => new PersonSettings { Name = "anna", Rights = [Right.Operate] },
        _ when type == typeof(MailServerSettings) => new MailServerSettings
        {
            Host = "mail.example.com", Port = 587, Tls = MailTlsMode.StartTls, From = "ha@example.com", User = "ha",
            Password = "secret", CaCertificates = "PEM",
        },
        _ when type == typeof(NewAccount) =>
            new NewAccount { Name = "anna", Password = "secret", Role = UserRole.Viewer, Fencing = false },
        _ when type == typeof(AccountSettings) =>
            new AccountSettings { Role = UserRole.Viewer, Fencing = false, Disabled = true },
        _ when type == typeof(SingleSignOnSettings) =>
            new SingleSignOnSettings { Issuer = "https://id.example.com", ClientId = "ha", Groups = [] },
        _ when type == typeof(NodeMode) => NodeMode.Standby,
        _ => throw new InvalidOperationException($"No example of {type}."),
    };
}
