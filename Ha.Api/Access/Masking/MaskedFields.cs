using System.Collections.Frozen;
using System.Text.Json.Serialization.Metadata;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Api.Access.Masking;

/// <summary>
/// Decides how each string of a response is masked. An unlisted field counts as a message, so a new field is masked by
/// default.
/// </summary>
internal static class MaskedFields
{
    private static readonly FrozenSet<string> Identifiers = (
        "id node name type subject group resource target device cluster coordinator members activeOn placedOn holders "
        + "preferredNode by from to on servedBy requester before after comparedWith backend server attribute address "
        + "interface label medium hardware version configurationVersion expectedVersion toVersion transitionId hash "
        + "path pointer actor for code status heartbeatStatus mode algorithm result traceId nextLink token session "
        + "kind needs uid incident mergedIds otherNode set author drifted service services remedyCode leftOn")
        .Split(' ').ToFrozenSet(StringComparer.Ordinal);

    // Facts that name a part of the cluster, which any token can read elsewhere, or that introduce their own quotation.
    private static readonly FrozenSet<string> PublicFacts =
        "node peer group resource check id kind type actor on from to servedBy causeSubject trigger"
            .Split(' ').ToFrozenSet(StringComparer.Ordinal);

    // What HAProxy's checks report without quoting the configuration or the server.
    private static readonly ImmutableArray<string> SocketErrors =
        ["Connection refused", "Connection reset by peer", "No route to host", "Network is unreachable"];

    // Clients edit a service and send it back, so a partly masked field would replace the real one.
    private static readonly FrozenSet<Type> ServiceTypes = FrozenSet.Create(
        typeof(ServiceDefinition), typeof(ServiceServer), typeof(ServerCheck), typeof(ServiceTimeouts),
        typeof(ServiceHeader), typeof(ServiceRateLimit), typeof(ServiceUser), typeof(TrustedProxies),
        typeof(PathRule), typeof(AccessRule), typeof(AccessList), typeof(ForwardAuthentication), typeof(ErrorPage));

    // Free-form values, the output of programs, and a hash that would confirm a guess of a file's content.
    private static readonly FrozenSet<(Type, string)> HiddenFields = FrozenSet.Create(
        (typeof(FileSetDefinition), "validate"), (typeof(FileSetDefinition), "reload"),
        (typeof(AcmeSettings), "dnsCredentials"), (typeof(FileError), "message"), (typeof(FileSetNode), "problem"),
        (typeof(ManagedCertificate), "problem"), (typeof(ManagedFile), "hash"), (typeof(AcmeSettings), "eabMacKey"),
        (typeof(SettingsChange), "joinCommand"));

    public static void Modify(JsonTypeInfo type, SecretMask mask)
    {
        foreach (var property in type.Properties)
        {
            if (property.Get is not { } get) continue;
            var rule = Rule(type.Type, property.Name, mask);
            // The evidence of a rehearsal has only what a client or a reader of the service sees.
            if (property.PropertyType == typeof(string))
                property.Get = owner => get(owner) is not string text ? null
                    : owner is FileError { IsRegression: true } ? text : rule(owner, text);
            else if (property.PropertyType == typeof(ImmutableArray<string>))
                property.Get = owner => ((ImmutableArray<string>)get(owner)!).Select(text => rule(owner, text))
                    .ToImmutableArray();
            else if (property.PropertyType == typeof(ImmutableSortedDictionary<string, string>))
                property.Get = owner => Facts((ImmutableSortedDictionary<string, string>)get(owner)!,
                    (owner as ClusterEvent)?.Sentence ?? "", mask, mask.Text, keepsOutput: false);
        }
    }

    /// <summary>
    /// Masks the data of an event, or HAProxy's <c>show info</c>. A fact of the message catalog repeats a part of the
    /// event's message without the words before it, so it is also masked if that part of the message is.
    /// </summary>
    public static ImmutableSortedDictionary<string, string> Facts(ImmutableSortedDictionary<string, string> facts,
        string message, SecretMask mask, Func<string, string> text, bool keepsOutput)
    {
        var visible = facts.ContainsKey(Message.CodeKey) ? text(message) : message;
        return facts.SetItems(facts.Select(fact => KeyValuePair.Create(fact.Key, Masked(fact.Key, fact.Value))));

        string Masked(string key, string value)
        {
            var shown = key switch
            {
                "description" or "output" when !keepsOutput => SafeValues.Mask,
                Message.CodeKey => mask.Name(value),
                not "target" when Identifiers.Contains(key) => mask.Name(value),
                _ => text(value),
            };
            // The items of a list have other separators in the message.
            return visible != message && !PublicFacts.Contains(key) && shown.Split(',').Any(IsHidden)
                ? SafeValues.Mask : shown;
        }

        bool IsHidden(string part) => part.Length >= ConfiguredValue.MinPart
            && message.Contains(part, StringComparison.Ordinal) && !visible.Contains(part, StringComparison.Ordinal);
    }

    private static Func<object, string, string> Rule(Type type, string field, SecretMask mask) => field switch
    {
        _ when HiddenFields.Contains((type, field)) => static (_, _) => SafeValues.Mask,
        _ when ServiceTypes.Contains(type) => (_, text) => ServiceFields.Shown(field, text),
        _ when type == typeof(ServiceStatus) || type == typeof(ServiceTemplate) || type == typeof(AccessListStatus) =>
            static (_, text) => text,
        // Clients choose these texts, so a mask in them would confirm a guess of a secret.
        _ when type == typeof(LoggedRequest) || (type == typeof(UrlRoute) && field != "warnings") =>
            static (_, text) => text,
        _ when type == typeof(DnsProvider) || type == typeof(DnsProviderField) => static (_, text) => text,
        "names" or "services" or "fingerprint" when type == typeof(ManagedCertificate) => static (_, name) => name,
        "output" when type == typeof(ResourceResult) => static (_, text) => text.Length == 0 ? "" : SafeValues.Mask,
        // With the rest of the configuration, its hash would confirm a guess of a masked value.
        "hash" when type == typeof(ConfigurationView) => static (_, _) => SafeValues.Mask,
        "text" when type == typeof(ComparedLine) => static (_, line) => HaproxyLines.Mask(line),
        "detail" when type == typeof(HaproxyServerCheck) => static (_, text) => text.Length == 0 ? ""
            : SocketErrors.FirstOrDefault(error => text.StartsWith(error, StringComparison.Ordinal)) ?? SafeValues.Mask,
        "target" when type == typeof(CheckSnapshot) => (_, text) => mask.Text(text),
        "old" or "new" when type == typeof(ConfigurationDifference) =>
            (owner, json) => HiddenSecrets.HideAll(((ConfigurationDifference)owner).Pointer, json, mask.Ids),
        "nodes" or "addresses" when type == typeof(Incident) || type == typeof(ServiceOutage) =>
            (_, name) => mask.Name(name),
        "protocol" when type == typeof(ServiceProbe) => static (_, protocol) => protocol,
        _ when type == typeof(DocumentRemark) => (_, text) => mask.ForEchoes.Text(text),
        _ when Identifiers.Contains(field) => (_, name) => mask.Name(name),
        _ => (_, text) => mask.Text(text),
    };
}
