namespace Ha.Core.Catalog;

public static class CommonMessages
{
    /// <summary>The end of a rate-limited event: the number of equal events that were not reported.</summary>
    public static Message Repeated(long repeats) =>
        Message.Of($" Repeated {repeats} more {(repeats == 1 ? "time" : "times")} since the last report.");
}
