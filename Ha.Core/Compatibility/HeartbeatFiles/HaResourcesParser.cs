using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// Reads haresources (docs/reference/node-configuration.md): one logical line per group, the preferred node first.
/// </summary>
public static class HaResourcesParser
{
    /// <summary>Reads haresources. Never throws; every error is a finding.</summary>
    /// <param name="text">Content, one character per byte.</param>
    /// <param name="nodes">In lower case. Empty if ha.cf is unusable, which skips the check of node names.</param>
    /// <returns>The groups that are free of errors, in the order of the file.</returns>
    public static ImmutableArray<ResourceGroup> Parse(
        string file, string text, ImmutableArray<string> nodes, HostFacts host,
        ICollection<ConfigurationFinding> findings)
    {
        var located = new FileFindings(file, findings);
        var reading = new Reading(nodes, host, located);
        var groups = ImmutableArray.CreateBuilder<ResourceGroup>();
        foreach (var line in LogicalLine.ReadAll(text, located))
        {
            if (located.IsFull) break;
            if (reading.Group(line) is { } group) groups.Add(group);
        }

        return groups.ToImmutable();
    }

    private sealed class Reading(ImmutableArray<string> nodes, HostFacts host, FileFindings findings)
    {
        private readonly ResourceWordReader reader = new(host, findings);
        private readonly RepeatedResources repeated = new(findings);
        private int lastLine;

        public ResourceGroup? Group(LogicalLine line)
        {
            var words = line.Tokens;
            var before = lastLine;
            lastLine = line.LastLine;
            var node = words[0].Text.ToLowerInvariant();
            var isNode = nodes.Length == 0 || nodes.Contains(node);
            var good = isNode || MayBeNode(words[0], node, before);
            if (words.Count == 1)
            {
                if (!good) return null;
                findings.Error(words[0].Line, words[0].Text, "the line has a node but no resources",
                    before > 0 && !isNode ? Continued(before)
                        : "add resources, for example `192.168.1.100/24/eth0:0 haproxy`, or remove the line");
                return null;
            }

            var resources = ImmutableArray.CreateBuilder<ResourceDefinition>(words.Count - 1);
            for (var i = 1; i < words.Count; i++)
            {
                var (at, word) = words[i];
                if (reader.Read(at, word) is not { } resource
                    || !repeated.Accept(at, word, resource, isFirst: i == 1, out var accepted))
                    good = false;
                else if (accepted is not null)
                    resources.Add(accepted);
            }

            if (!good) return null;
            return new ResourceGroup
            {
                Id = resources[0].Id, PreferredNode = isNode ? node : null, Resources = resources.ToImmutable(),
            };
        }

        // The node may have been removed from the cluster, but its services must still run.
        private bool MayBeNode(Word word, string node, int before)
        {
            var isResource = node.AsSpan().ContainsAny('/', ':') || IpText.TryParseV4(node, out _)
                || host.ResourceScriptExists(word.Text);
            if (isResource || ConfigurationLines.FindLookalikeSpace(node) is not null)
            {
                findings.Error(word.Line, word.Text, $"the line starts with resource {Quote(word.Text)}, not a node",
                    before > 0 ? Continued(before)
                        : $"start the line with the group's preferred node ({string.Join(", ", nodes)})");
                return false;
            }

            var advice = nodes.Where(one => one.Split('.')[0] == node.Split('.')[0]).ToList() is [var same]
                ? $"use `{same}` (the names differ only in the domain)"
                : "start the line with the group's preferred node, or add the node to ha.cf";
            findings.Warning(word.Line, word.Text,
                $"{Quote(node)} is not a node in ha.cf ({string.Join(", ", nodes)}), "
                    + "so the group has no preferred node",
                advice);
            return true;
        }

        private string Continued(int before) =>
            $"end line {before} with `\\` if this line continues it, or start this line with the group's preferred node"
            + (nodes.Length > 0 ? $" ({string.Join(", ", nodes)})" : "");
    }
}
