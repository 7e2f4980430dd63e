using Ha.Core.Contracts;

namespace Ha.Agent.Linux.Programs;

internal static class ScriptVerb
{
    public static string Of(OperationKind kind) => Of(kind, "status");

    /// <summary><c>start</c>, <c>stop</c>, or the given action for a status query.</summary>
    public static string Of(OperationKind kind, string request) => kind switch
    {
        OperationKind.Probe or OperationKind.Monitor => request,
        OperationKind.Start => "start",
        OperationKind.Stop => "stop",
        OperationKind.Announce or OperationKind.Cancel or OperationKind.Fence =>
            throw new ArgumentOutOfRangeException(nameof(kind), $"scripts have no action for {kind}"),
    };
}
