namespace Ha.Agent.Node.Loop;

/// <summary>Keeps a defect in monitoring from ending the agent, and reports the first one. For one thread at a time.
/// </summary>
/// <param name="warning">What has failed, and the consequence.</param>
internal sealed class DefectGuard(string warning, Action<string> warn)
{
    private bool hasFailed;

    public bool Run(Action work)
    {
        try
        {
            work();
            return true;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            if (!hasFailed) warn($"{warning}: {error}");
            hasFailed = true;
            return false;
        }
    }
}
