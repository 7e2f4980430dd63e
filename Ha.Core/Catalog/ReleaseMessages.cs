namespace Ha.Core.Catalog;

public static class ReleaseMessages
{
    public static Message HealthReleaseTooOld(string node) =>
        Message.Of($"{node} runs a release before 0.5.0, which cannot share a cluster with this one");

    public static Message RemedyUpgradeNode(string node) =>
        Message.Of($"stop ha-agent on {node}, upgrade its package, and start ha-agent again");

    public static Message AgentStoppedForOlderPeer(string node, string peer) =>
        Message.Of($"The agent on {node} exits, because {peer} runs a release before 0.5.0. Upgrade {peer} to 0.5.0, "
            + $"or stop ha-agent there and upgrade it to this release. Then start ha-agent on {node}.");
}
