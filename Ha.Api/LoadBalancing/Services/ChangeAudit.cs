using Ha.Api.Access.Audit;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Services;

/// <summary>Describes changes for the audit log, without contents, commands, header values or keys.</summary>
internal static class ChangeAudit
{
    /// <summary>Public, but too long for the log.</summary>
    private static readonly string[] LongFields =
        ["maintenancePage", "clientAuthorities", "serverAuthorities", "errorPages"];

    public static void Describe(AuditNote note, FileRequest request)
    {
        note.Target = AuditTargets.File(request.Path, request.Set);
        note.Set("bytes", request.Content?.Length.ToString());
        note.Set("fromNode", request.Node);
        if (request.Definition is not null) note.Set("definition", AuditNote.Changed);
        if (request.Action == FileAction.Rollback)
            note.Set("contentOfVersion", request.Version?.ToString() ?? "previous");
    }

    public static void Describe(AuditNote note, CertificateRequestMessage request)
    {
        if (request.Action == CertificateAction.UseForDashboard) note.Set("certificate", request.Name ?? "none");
        if (request.Settings is not { } settings) return;
        note.Set("source", AuditNote.Word(settings.Source));
        if (!settings.Names.IsEmpty) note.Set("names", string.Join(", ", settings.Names));
        note.Set("challenge", AuditNote.Word(settings.Acme?.Challenge));
        if (settings.Acme is { DnsCredentials.IsEmpty: false }) note.Set("dnsCredentials", AuditNote.Changed);
        if (settings.Acme?.EabMacKey is not null) note.Set("eabMacKey", AuditNote.Changed);
    }

    public static void Describe(AuditNote note, ServiceDefinition? current, ServiceDefinition? next)
    {
        var (before, after) = (Fields(current), Fields(next));
        foreach (var name in after.Keys.Union(before.Keys))
        {
            var (old, @new) = (before.GetValueOrDefault(name), after.GetValueOrDefault(name));
            // A query can hold a token.
            if (!LongFields.Contains(name) && !ServiceFields.WithSecrets.Contains(name)
                && !$"{old}{@new}".Contains('?', StringComparison.Ordinal)) note.Compare(name, old, @new);
            else if (old != @new) note.Set(name, @new is null ? "removed" : AuditNote.Changed);
        }
    }

    private static Dictionary<string, string> Fields(ServiceDefinition? service) => service is null ? []
        : JsonSerializer.SerializeToNode(service, HaJson.Default.ServiceDefinition)!.AsObject()
            .Where(static member => member.Key != "id" && member.Value is not JsonArray { Count: 0 })
            .ToDictionary(static member => member.Key, static member => Show(member.Value));

    private static string Show(JsonNode? value) => value switch
    {
        JsonArray items => string.Join(", ", items.Select(Show)),
        JsonObject members => string.Join(' ', members.Select(static member => $"{member.Key}={Show(member.Value)}")),
        _ => $"{value}",
    };
}
