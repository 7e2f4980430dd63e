using Ha.Agent.Interop;

namespace Ha.Agent.Control;

/// <summary>
/// The connections that the control socket serves at a time, by user: nobody but root can have so many that root finds
/// no place. Used by many threads.
/// </summary>
internal sealed class ControlConnectionLimiter
{
    /// <summary>All places.</summary>
    public const int MaxConnections = 64;

    /// <summary>Places that are kept for root and the user that the agent runs as.</summary>
    public const int KeptForRoot = 16;

    /// <summary>Places that one other user may have.</summary>
    public const int MaxOfOneUser = 32;

    private readonly Lock gate = new();
    private readonly Dictionary<uint, int> taken = [];
    private int all;

    /// <summary>Takes a place; the caller gives it back.</summary>
    /// <returns>Why there is none; null when it was taken.</returns>
    public string? Take(uint user)
    {
        lock (gate)
        {
            var own = taken.GetValueOrDefault(user);
            if (all >= MaxConnections)
                return $"the limit of {MaxConnections} connections is reached; close one and retry";
            if (!IsRoot(user))
            {
                if (own >= MaxOfOneUser)
                    return $"the limit of {MaxOfOneUser} connections per user is reached; close one and retry";
                var others = taken.Where(static one => !IsRoot(one.Key)).Sum(static one => one.Value);
                if (others >= MaxConnections - KeptForRoot)
                    return $"{others} connections are open, and the rest are reserved for root; close one and retry";
            }

            taken[user] = own + 1;
            all++;
            return null;
        }
    }

    /// <summary>Gives a place back.</summary>
    public void Leave(uint user)
    {
        lock (gate)
        {
            all--;
            if (--taken[user] == 0) taken.Remove(user);
        }
    }

    private static bool IsRoot(uint user) => user == 0 || user == Accounts.OwnUserId;
}
