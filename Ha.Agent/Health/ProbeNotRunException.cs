namespace Ha.Agent.Health;

/// <summary>A probe could not run because of a temporary condition, so it has no result.</summary>
internal sealed class ProbeNotRunException : Exception
{
    public ProbeNotRunException()
    {
    }

    public ProbeNotRunException(string lack) : base(lack)
    {
    }

    public ProbeNotRunException(string message, Exception inner) : base(message, inner)
    {
    }

    /// <summary>Throws if the process of a probe could not run.</summary>
    public static void ThrowIfWaiting(WaitCondition condition)
    {
        if (!condition.IsNone) throw new ProbeNotRunException(condition.Description.Text);
    }
}
