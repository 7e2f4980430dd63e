namespace Ha.Core.Catalog;

/// <summary>The texts about the forwarding of the request log.</summary>
public static class RequestSyslogMessages
{
    public static Message RequestSyslogFailed(string node, string target, string error) =>
        Message.Of($"{node} cannot forward its requests to {target}: {error:text}. Check that syslog server, or change "
            + $"it with 'ha-agent service syslog'.");
}
