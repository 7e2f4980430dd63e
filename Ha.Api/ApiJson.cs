using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Ha.Api.Access.Networks;
using Ha.Api.Access.SignIn;
using Ha.Api.Access.Tokens;
using Ha.Api.Access.Users;
using Ha.Api.Alerts.CheckIns;
using Ha.Api.Alerts.Settings;
using Ha.Api.Alerts.Silences;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.LoadBalancing.Haproxy;
using Ha.Api.Monitoring.Incidents;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.SignalR;

namespace Ha.Api;

/// <summary>JSON metadata for ha-api's own types; the shared types are in HaJson.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(StoredToken))]
[JsonSerializable(typeof(TokenState))]
[JsonSerializable(typeof(SyncMessage<TokenRecord>))]
[JsonSerializable(typeof(JsonNode))]
[JsonSerializable(typeof(WebhookSettings))]
[JsonSerializable(typeof(WebhookMessage))]
[JsonSerializable(typeof(IncidentMessage))]
[JsonSerializable(typeof(StoredLedger))]
[JsonSerializable(typeof(SyncMessage<LedgerEntry>))]
[JsonSerializable(typeof(WebhookTestResult))]
[JsonSerializable(typeof(SyncMessage<WebhookRecord>))]
[JsonSerializable(typeof(Page<Webhook>))]
[JsonSerializable(typeof(Page<WebhookDelivery>))]
[JsonSerializable(typeof(Page<WebhookStatus>))]
[JsonSerializable(typeof(OutboxMessage))]
[JsonSerializable(typeof(ImmutableArray<EventKind>))]
[JsonSerializable(typeof(PeopleFile))]
[JsonSerializable(typeof(SyncMessage<UserRecord>))]
[JsonSerializable(typeof(SyncMessage<SignOutRecord>))]
[JsonSerializable(typeof(Page<SignOut>))]
[JsonSerializable(typeof(SyncMessage<AccountRecord>))]
[JsonSerializable(typeof(SyncMessage<ProviderRecord>))]
[JsonSerializable(typeof(AccountChange))]
[JsonSerializable(typeof(SyncMessage<ProviderSession>))]
[JsonSerializable(typeof(SyncMessage<NetworkRecord>))]
[JsonSerializable(typeof(NetworkChange))]
[JsonSerializable(typeof(AdmittedNetworks))]
[JsonSerializable(typeof(SessionClaims))]
[JsonSerializable(typeof(Page<UserAccount>))]
[JsonSerializable(typeof(SignInMethods))]
[JsonSerializable(typeof(PasswordSignIn))]
[JsonSerializable(typeof(SignInResult))]
[JsonSerializable(typeof(SyncMessage<IncidentRecord>))]
[JsonSerializable(typeof(SyncMessage<ObservationStart>))]
[JsonSerializable(typeof(SyncMessage<SettingRecord>))]
[JsonSerializable(typeof(SyncMessage<SilenceRecord>))]
[JsonSerializable(typeof(SyncMessage<CheckInRecord>))]
[JsonSerializable(typeof(FilesMessage))]
[JsonSerializable(typeof(ImmutableArray<FilesOfNode>))]
[JsonSerializable(typeof(Page<HaproxyDifference>))]
[JsonSerializable(typeof(Page<GroupMove>))]
internal sealed partial class ApiJson : JsonSerializerContext
{
    // Responses are served only as JSON (nosniff), so quotes and non-ASCII text need no escaping.
    private static readonly JavaScriptEncoder Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping;

    /// <summary>The types of ha-api, with the naming conventions of the shared types.</summary>
    public static readonly ApiJson Shared = new(Spelled(new JsonSerializerOptions()));

    /// <summary>The shared types with relaxed escaping, for readability in curl.</summary>
    public static readonly HaJson Readable =
        new(new JsonSerializerOptions(HaJson.Default.Options) { Encoder = Encoder });

    /// <summary>Gives REST and the hub the same JSON conventions.</summary>
    public static void AddTo(IServiceCollection parts)
    {
        parts.ConfigureHttpJsonOptions(json => Spelled(json.SerializerOptions).TypeInfoResolver = Resolver);
        // Throw, so that ProblemPages can report the cause.
        parts.Configure<RouteHandlerOptions>(routes => routes.ThrowOnBadRequest = true);
        parts.Configure<JsonHubProtocolOptions>(
            json => Spelled(json.PayloadSerializerOptions).TypeInfoResolver = Resolver);
    }

    /// <summary>The options of REST answers, with a change to the metadata of each type.</summary>
    public static JsonSerializerOptions With(Action<JsonTypeInfo> modifier) => Spelled(new JsonSerializerOptions
    {
        TypeInfoResolver = Resolver.WithAddedModifier(modifier),
    });

    // One instance, because equal options share their metadata only if they have the same resolver.
    private static IJsonTypeInfoResolver Resolver =>
        field ??= JsonTypeInfoResolver.Combine(HaJson.Default, Default, new DefaultJsonTypeInfoResolver());

    private static JsonSerializerOptions Spelled(JsonSerializerOptions json)
    {
        json.PropertyNamingPolicy = JsonNamingPolicy.CamelCase;
        json.PropertyNameCaseInsensitive = false;
        json.DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull;
        json.UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow;
        json.AllowDuplicateProperties = false;
        json.NumberHandling = JsonNumberHandling.Strict;
        json.MaxDepth = 32;
        json.Encoder = Encoder;
        foreach (var converter in HaJson.Default.Options.Converters) json.Converters.Add(converter);
        return json;
    }
}
