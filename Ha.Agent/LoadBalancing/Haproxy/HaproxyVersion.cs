namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>The version of an installed HAProxy.</summary>
internal static class HaproxyVersion
{
    public static readonly Version OldestForServices = new(2, 6);

    /// <summary>The version in the output of <c>haproxy -v</c> if it is too old for services; otherwise null.</summary>
    public static Version? FindTooOld(string output) => output.Split(" version ", 2) is [_, var rest]
        && Version.TryParse(rest.Split('-', ' ', '+', '\n')[0], out var version) && version < OldestForServices
            ? version : null;
}
