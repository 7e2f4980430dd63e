namespace Ha.Core.Catalog;

public static class ServiceMessages
{
    public static Message ServiceConfigurationInvalid(string resource, string node, string problem) =>
        Message.Of($"The configuration of {resource} on {node} is invalid: {Clauses.WithPeriod(problem)}");

    public static Message ServiceConfigurationValid(string resource, string node) =>
        Message.Of($"The configuration of {resource} on {node} is valid again.");

    public static Message ServiceDriftDetected(string resource, IReadOnlyList<Message> versions) =>
        Message.Of($"The configuration of {resource} differs between nodes ({string.Join("; ", versions)}). "
            + $"Copy the intended files to every node and reload the service.");

    public static Message ServiceDriftProblem(string resource, IReadOnlyList<Message> versions) =>
        Message.Of($"the configuration of {resource} differs between nodes ({string.Join("; ", versions)})");

    public static Message ServiceVersionOnNodes(string hash, IReadOnlyList<string> nodes) =>
        Message.Of($"{hash} on {nodes:and}");

    public static Message ServiceDriftEnded(string resource, IReadOnlyList<string> nodes) =>
        Message.Of($"The configuration of {resource} is identical on {nodes:and} again.");

    public static Message ServiceFindingRaised(string resource, string node, string problem, string remedy) =>
        Message.Of($"Resource {resource} needs attention on {node}: {problem:text}. To fix this, {remedy:text}.");

    public static Message ServiceFindingCleared(string resource, string node, string problem) =>
        Message.Of($"This problem of resource {resource} on {node} is resolved: {problem:text}.");

    public static Message ServiceProbesDelayed() => Message.Of($"service probes are delayed");
}
