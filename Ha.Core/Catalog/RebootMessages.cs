namespace Ha.Core.Catalog;

/// <summary>Why a node does not reboot yet, and why it returns to service.</summary>
public static class RebootMessages
{
    public static Message RebootWithoutPeer() => Message.Of($"the cluster has no other node");

    public static Message RebootBesideOtherProduct(string node) => Message.Of($"{node} does not run HaAppliance");

    public static Message RebootInMaintenance() => Message.Of($"maintenance mode is on");

    public static Message RebootDuringChange() => Message.Of($"the cluster is changing");

    public static Message RebootPeerUntested(string node) => Message.Of($"{node} has not probed the services yet");

    public static Message RebootUnderway(string node) =>
        Message.Of($"{node} is rebooting, and returns to service by itself");

    public static Message RebootOutOfTurn() => Message.Of($"a node is absent or in standby");

    public static Message RebootRejected(string node, Message obstacle) =>
        Message.Of($"{node} cannot reboot now, because {obstacle}");

    public static Message RebootStandbyReplaced(string node) =>
        Message.Of($"the standby for the reboot of {node} has ended, or an operator has replaced it");

    public static Message RebootDrainFailed(string detail) => Message.Of($"the drain has failed: {detail}");

    public static Message RebootCanceled(Message cause) => Message.Of($"the reboot was canceled, because {cause}");

    public static Message RebootFailed(string cause) => Message.Of($"the reboot has failed: {cause}");

    public static Message RebootEnded() => Message.Of($"the reboot has ended");
}
