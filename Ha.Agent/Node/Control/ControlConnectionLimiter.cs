using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Node.Control;

/// <summary>Limits control connections per user, so that other users cannot lock root out. Thread-safe.</summary>
internal sealed class ControlConnectionLimiter
{
    public const int MaxConnections = 64;

    /// <summary>Slots reserved for root and the agent's user.</summary>
    public const int KeptForRoot = 16;

    public const int MaxOfOneUser = 32;

    private readonly Lock gate = new();
    private readonly Dictionary<uint, int> taken = [];
    private int all;

    /// <summary>Takes a slot, which the caller must release.</summary>
    /// <returns>The reason for a rejection; null on success.</returns>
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
                var others = taken.Where(static pair => !IsRoot(pair.Key)).Sum(static pair => pair.Value);
                if (others >= MaxConnections - KeptForRoot)
                    return $"{others} connections are open, and the rest are reserved for root; close one and retry";
            }

            taken[user] = own + 1;
            all++;
            return null;
        }
    }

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
