namespace Ha.Api.Access.Audit;

/// <summary>Limits the traffic of new entries to a small share of a serial line, which carries 1,920 B/s.</summary>
internal sealed class AuditBudget(TimeProvider clock)
{
    public const int CharactersPerSecond = 300;
    public const int Burst = 4096;

    private double balance = Burst;
    private long updatedAt = clock.GetTimestamp();

    /// <summary>Minor entries leave half of the burst to accepted changes.</summary>
    public bool TrySpend(int characters, bool isMinor)
    {
        var now = clock.GetTimestamp();
        balance = Math.Min(Burst, balance + (clock.GetElapsedTime(updatedAt, now).TotalSeconds * CharactersPerSecond));
        updatedAt = now;
        if (balance - characters < (isMinor ? Burst / 2 : 0)) return false;
        balance -= characters;
        return true;
    }
}
