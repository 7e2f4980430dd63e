using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

internal sealed class NodesDraft(string localNode, ValueCheck check, FileFindings findings)
{
    private const int MaxNodeNameLength = 63;

    private static readonly string NodeNameAdvice =
        "use the host name (`uname -n`), which may have letters, digits, `-`, `.` and `_` "
        + $"and up to {MaxNodeNameLength} characters; comments start with `#`";

    private readonly List<string> nodes = [];
    private readonly List<DirectiveValue> remarks = [];

    /// <summary>The nodes; empty when a node line is wrong.</summary>
    public ImmutableArray<string> All => check.Failed("node") ? [] : [.. nodes];

    /// <summary>The last line whose remainder is treated as a comment; 0 if none.</summary>
    public int RemarkLine { get; private set; }

    public void Add(DirectiveValue value)
    {
        var name = value.Text.ToLowerInvariant();
        if (!IsNodeName(name))
        {
            // Heartbeat starts despite such a name. Finish decides from the valid nodes whether it is an error.
            remarks.Add(value);
            RemarkLine = value.Line;
        }
        else if (nodes.Contains(name))
        {
            check.Ignore(value, $"{Quote(name)} is listed twice", "list each node once");
        }
        else
        {
            nodes.Add(name);
            if (nodes.Count == MembershipView.MaxNodes + 1)
                check.Error(value, $"more than {MembershipView.MaxNodes} nodes are listed",
                    $"list at most {MembershipView.MaxNodes} nodes");
        }
    }

    public void Finish()
    {
        foreach (var remark in remarks)
        {
            if (nodes.Count > 1 && nodes.Contains(localNode))
            {
                check.Ignore(remark,
                    $"{Quote(remark.Text)} is not a valid node name, so it and the rest of the line are ignored",
                    NodeNameAdvice);
            }
            else
            {
                check.Error(remark, $"{Quote(remark.Text)} is not a valid node name", NodeNameAdvice);
            }
        }

        if (check.Failed("node")) return;
        if (nodes.Count == 0)
        {
            findings.Error(0, "node", "no nodes are listed",
                $"add `node {localNode} PEER`, using each node's host name (`uname -n`)");
        }
        else if (!nodes.Contains(localNode) && SameHost(localNode) is { } name)
        {
            findings.Error(check.LineOf("node"), "node",
                $"this node is named {Quote(localNode)} but is listed as {Quote(name)} (only the domain differs)",
                $"put `{name}` in a file named nodeinfo next to ha.cf, or rename the host "
                + $"(`hostnamectl set-hostname {name}`)");
        }
        else if (!nodes.Contains(localNode))
        {
            findings.Error(check.LineOf("node"), "node",
                $"this node, {Quote(localNode)}, is not in the node list ({string.Join(", ", nodes)})",
                $"add `node {Printable(localNode)}`, or correct the host name or the nodeinfo file");
        }
    }

    public bool Contains(string name) => nodes.Contains(name);

    // The one node whose name is the same up to the first dot; null when there is none, or several.
    private string? SameHost(string name)
    {
        static string Short(string one) => one.Split('.')[0];
        var same = nodes.FindAll(one => one != name && Short(one) == Short(name)
            && (one.Contains('.', StringComparison.Ordinal) != name.Contains('.', StringComparison.Ordinal)));
        return same.Count == 1 ? same[0] : null;
    }

    private static bool IsNodeName(string name) =>
        name.Length is > 0 and <= MaxNodeNameLength && char.IsAsciiLetterOrDigit(name[0])
        && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' or '_');
}
