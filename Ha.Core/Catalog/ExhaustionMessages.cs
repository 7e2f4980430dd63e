namespace Ha.Core.Catalog;

public static class ExhaustionMessages
{
    /// <summary>The first failure for lack of a system resource.</summary>
    public static Message ExhaustionDetected(string node, SystemResource exhausted, Message failure) =>
        Message.Of($"Node {node} has run out of {PrefixOf(exhausted)}{exhausted}: {failure}. "
            + $"Running resources are not stopped, and the agent keeps retrying. "
            + $"Check the limits with 'systemctl status', 'ulimit -a' and 'free'.");

    public static Message ExhaustionCleared(string node, SystemResource exhausted, TimeSpan duration) =>
        Message.Of($"Node {node} has free {PrefixOf(exhausted)}{exhausted} again after {duration:s}.");

    public static Message ExhaustionAtProcessStart(string command) =>
        Message.Of($"{command:text} could not be started");

    public static Message ExhaustionInScript(string command) => Message.Of($"{command:text} could not fork");

    public static Message ExhaustionInOperation(OperationKind operation, string resource) =>
        Message.Of($"the {operation} operation of {resource} could not run");

    public static Message ExhaustionInHaproxySetup() => Message.Of($"a new HAProxy resource cannot be monitored yet");

    internal static string PrefixOf(SystemResource exhausted) => exhausted == SystemResource.Descriptors ? "file " : "";
}

/// <summary>The system resources that a node can run out of. Events carry these names, so they do not change.</summary>
public enum SystemResource
{
    Processes,

    Threads,

    Descriptors,

    Memory,
}
