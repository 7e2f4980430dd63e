namespace Ha.Core.Catalog;

public static class HookMessages
{
    public static Message HooksSucceeded(int count, string eventKind, string eventId, TimeSpan duration) =>
        Message.Of($"Ran {count} {(count == 1 ? "hook" : "hooks")} for event {eventKind} ({eventId}) in {duration}.");

    /// <summary>Some hooks of an event have failed. <paramref name="failures"/> has a sentence for each.</summary>
    public static Message HooksFailed(int failed, int count, string eventKind, string eventId, string failures) =>
        Message.Of($"Hooks for event {eventKind} ({eventId}): {failed} of {count} failed. {failures:text}");

    public static Message HooksUnreadable(string eventKind, string eventId, string detail) =>
        Message.Of($"Cannot list the hooks for event {eventKind} ({eventId}): {detail.TrimEnd('.')}.");

    public static Message HooksSkipped(long skipped, int capacity) =>
        Message.Of($"Skipped the hooks for {skipped} {(skipped == 1 ? "event" : "events")}: the queue was full "
            + $"(limit {capacity}). Make the hooks faster, or run them for fewer event kinds.");

    public static Message ConfiguredHookSucceeded(string hook, string node, string state, TimeSpan duration) =>
        Message.Of($"Hook {hook} ran on {node} for the state {state} in {duration}.");

    public static Message ConfiguredHookFailed(string hook, string node, string state, string detail) =>
        Message.Of($"Hook {hook} failed on {node} for the state {state}, and is not retried. {detail:text}");

    public static Message HookNotExecutable(string path, string detail) =>
        Message.Of($"Hook {path} cannot be executed: {detail:text}.");

    public static Message HookExited(string path, int exitCode, string output) =>
        Message.Of($"Hook {path} exited with {exitCode}{Ending(output)}");

    public static Message HookTimedOut(string path, TimeSpan timeout, string output) =>
        Message.Of($"Hook {path} timed out after {timeout:exact} and was killed{Ending(output)}");

    public static Message HookKilled(string path, int signal, string output) =>
        Message.Of($"Hook {path} was terminated by signal {signal}{Ending(output)}");

    public static Message HookExitUnknown(string path) => Message.Of($"Hook {path} exited with an unknown code.");

    public static Message HookListingDelayed() => Message.Of($"the hooks could not be listed");

    public static Message HookStartDelayed(string path) => Message.Of($"hook {path} could not be started");

    // The API recognizes the output by the words before the colon, and masks it.
    private static string Ending(string output) => output.Length == 0 ? "." : $": {output}";
}
