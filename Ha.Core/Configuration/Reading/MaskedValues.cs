namespace Ha.Core.Configuration.Reading;

/// <summary>
/// Rejects a configuration that still has masks. The API and the command line replace them by the real values;
/// submitted in another way, they would overwrite those.
/// </summary>
internal static class MaskedValues
{
    /// <summary>The reading, with an error for each mask that the present configuration does not contain.</summary>
    public static ConfigurationReading Reject(ConfigurationReading reading, ConfigurationDocument? present)
    {
        if (reading.Document is not { } document) return reading;
        var accepted = present is null ? [] : Masks(present).Select(static mask => mask.Owner).ToHashSet();
        ImmutableArray<DocumentFinding> errors =
        [
            .. Masks(document).Where(mask => !accepted.Contains(mask.Owner)).Take(DocumentFindings.Limit)
                .Select(static mask => new DocumentFinding(FindingSeverity.Error, mask.Pointer,
                    $"a value is masked with {SecretParameters.Hidden}",
                    "enter the real value, or start from the output of `ha-agent config show --secrets`")),
        ];
        return errors.IsEmpty ? reading : new(null, null, [.. errors, .. reading.Findings]);
    }

    private static IEnumerable<(string Owner, string Pointer)> Masks(ConfigurationDocument document) =>
        Find("/resources", document.Resources, static item => (item.Id, item.Parameters.Values.Concat(item.Arguments)))
            .Concat(Find("/checks", document.Checks,
                static item => (item.Id, item.Parameters.Values.Concat(item.Arguments))))
            .Concat(Find("/fencing/devices", document.Fencing?.Devices ?? [],
                static item => (item.Id, item.Parameters.Values)))
            .Concat(Find("/roleHooks", document.RoleHooks, static item => (item.Id, [item.Command])))
            .Concat(from value in ValuesOf(document.Options?.BackupCopy)
                where value == SecretParameters.Hidden
                select ("/options/backupCopy", "/options/backupCopy"))
            .Concat(Find("/vrrp/instances", document.Vrrp?.Instances ?? [],
                static item => (item.Id, [item.Password ?? ""])))
            .Concat(Find("/bgp/neighbors", document.Bgp?.Neighbors ?? [],
                static item => (item.Address, [item.Password ?? ""])))
            .Concat(Find("/virtualServers", document.VirtualServers, static item => (item.Id,
                item.Servers.SelectMany(static server => ValuesOf(server.Checks, server.Hooks))
                    .Concat(ValuesOf(item.Checks, item.Hooks)))))
            .Concat(Find("/accessLists", document.AccessLists,
                static item => (item.Id, ServiceMasks.Secrets(ServiceMasks.AsService(item)))))
            // A service's URL with a masked part is no mask, unless that part is its query.
            .Concat(Find("/services", document.Services, static item =>
                (item.Id, ServiceMasks.Secrets(item).Where(ServiceFields.IsMask))));

    private static IEnumerable<(string Owner, string Pointer)> Find<T>(
        string list, ImmutableArray<T> items, Func<T, (string Id, IEnumerable<string> Values)> read) =>
        items.Select(read).Index().Where(static entry => entry.Item.Values.Any(SecretParameters.IsMask))
            .Select(entry => ($"{list}/{entry.Item.Id}", Pointer.To(list, entry.Index)));

    private static string?[] ValuesOf(BackupCopy? copy) => [copy?.Passphrase, copy?.Command];

    private static IEnumerable<string> ValuesOf(IEnumerable<RealServerCheck> checks, IEnumerable<ServerHook> hooks) =>
        checks.SelectMany(static check => check.Parameters.Values).Concat(hooks.Select(static hook => hook.Command));
}
