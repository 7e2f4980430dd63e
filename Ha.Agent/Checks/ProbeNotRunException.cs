using Ha.Core.Catalog;

namespace Ha.Agent.Checks;

/// <summary>A probe could not run because of a temporary condition, so it has no result.</summary>
internal sealed class ProbeNotRunException(string lack, Exception? inner = null) : Exception(lack, inner)
{
    public static void ThrowIfWaiting(WaitCondition condition)
    {
        if (!condition.IsNone) throw new ProbeNotRunException(condition.Description.Text);
    }
}
