using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

internal static class OptionChecks
{
    private static readonly string[] Reserved = ["standby", "maintenance", "terminate"];

    /// <summary>Whether the cluster itself sets an attribute.</summary>
    public static bool IsReserved(string name) => name.StartsWith('#') || Reserved.Contains(name);

    public static void Run(ConfigurationDocument document, DocumentNames names)
    {
        var findings = names.Findings;
        if (document.Options?.Failback is not null && document.ResourceDefaults?.Stickiness is not null)
        {
            findings.Error("/options/failback",
                "`failback` conflicts with `resourceDefaults.stickiness`",
                "remove one of the two (`\"failback\": true` means stickiness 1, `false` means INFINITY)");
        }

        if (document.Options?.NoQuorumPolicy == NoQuorumPolicy.Fence && !names.FencingEnabled)
        {
            findings.Error("/options/noQuorumPolicy", "`\"fence\"` requires fencing, which is disabled",
                "configure a device in /fencing, or use `\"stop\"`");
        }

        // A two-node setting is easily left in place when a third node is added.
        if (document.Options?.NoQuorumPolicy == NoQuorumPolicy.Ignore && names.Nodes.Length > 2
            && !names.FencingEnabled)
        {
            findings.Warning("/options/noQuorumPolicy",
                $"quorum is ignored in a cluster of {names.Nodes.Length} nodes, so a partition causes split-brain",
                "use `\"stop\"` (`\"ignore\"` is intended for two-node clusters)");
        }

        if (document.OperationDefaults?.OnFail == FailurePolicy.Fence && !names.FencingEnabled)
        {
            findings.Error("/operationDefaults/onFail", "`\"fence\"` requires fencing, which is disabled",
                "configure a device in /fencing, or use `\"restart\"`");
        }

        MetaChecks.Run("/resourceDefaults", document.ResourceDefaults, names);
        Nodes(document.Nodes, names);
        if (document.Options?.BackupCopy is { } copy) Backups(copy, findings);
        names.MustBeUnique("/acknowledgements", document.Acknowledgements.Select(static known => known.Id));
    }

    // A simulation reads a masked configuration. MaskedValues rejects the submission of one.
    private static void Backups(BackupCopy copy, DocumentFindings findings)
    {
        const string At = "/options/backupCopy";
        if (copy.Passphrase is not ("" or SecretParameters.Hidden)
            && BackupRequest.CheckPassphrase(copy.Passphrase) is { } problem)
            findings.Error($"{At}/passphrase", problem, "choose another one");
        if (copy.Command is null or "" or SecretParameters.Hidden) return;
        CheckParameterChecks.Command(findings, $"{At}/command", copy.Command);
        if (!copy.Command.Contains(BackupCopy.Placeholder, StringComparison.Ordinal))
        {
            findings.Error($"{At}/command", $"the command lacks `{BackupCopy.Placeholder}`, the archive's path",
                $"use a form such as `rclone copy {BackupCopy.Placeholder} remote:backups`");
        }
    }

    private static void Nodes(ImmutableArray<ConfiguredNode> nodes, DocumentNames names)
    {
        var first = new Dictionary<string, int>(StringComparer.Ordinal);
        for (var i = 0; i < nodes.Length; i++)
        {
            var node = nodes[i];
            var at = Pointer.To("/nodes", i);
            names.MustBeNode(at + "/name", node.Name);
            if (node.Name.Length > 0 && !first.TryAdd(node.Name, i))
            {
                names.Findings.Error(at + "/name",
                    $"node {Quote(node.Name)} is already listed at /nodes/{first[node.Name]}", "merge the two entries");
            }

            foreach (var name in node.Attributes.Keys)
            {
                if (IsReserved(name))
                {
                    names.Findings.Error(Pointer.To(at + "/attributes", name),
                        $"attribute name {Quote(name)} is reserved",
                        name is "standby" or "maintenance" ? $"set `\"{name}\": true` on the node itself"
                            : "choose another name");
                }
            }
        }

        if (names.Nodes.Length > 0 && names.Nodes.All(
            name => nodes.FirstOrDefault(node => node.Name == name)?.Votes == 0))
        {
            names.Findings.Error("/nodes", "no node has a vote, so the cluster can never have quorum",
                "set `\"votes\": 1` on at least one node");
        }
    }
}

internal static class MetaChecks
{
    public static void Run(string pointer, ResourceMeta? meta, DocumentNames names)
    {
        if (meta?.Requires == ResourceRequirement.Fencing && !names.FencingEnabled)
        {
            names.Findings.Error(pointer + "/requires", "fencing is required, but it is disabled",
                "configure a device in /fencing, or use `\"quorum\"`");
        }
    }
}
