using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node.Features;

/// <summary>
/// The one owner of each control method and peer topic. It is filled while the agent starts, and then only read.
/// </summary>
internal sealed class FeatureRoutes
{
    private readonly Dictionary<ControlMethod, Func<ControlCall, Task<ControlReply>>> methods = [];
    private readonly Dictionary<string, Action<SideMessageReceived>> topics = new(StringComparer.Ordinal);

    public IEnumerable<ControlMethod> Methods => methods.Keys;

    /// <param name="respond">Must not block before it awaits.</param>
    public void OnRequestAsync(ControlMethod method, Func<ControlCall, Task<ControlReply>> respond) =>
        methods.Add(method, respond);

    /// <param name="respond">Must not block.</param>
    public void OnRequest(ControlMethod method, Func<ControlCall, ControlReply> respond) =>
        OnRequestAsync(method, call => Task.FromResult(respond(call)));

    /// <param name="respond">Runs on the thread pool.</param>
    public void OnBlockingRequest(ControlMethod method, Func<ControlCall, ControlReply> respond) =>
        OnRequestAsync(method, call => Task.Run(() => respond(call), call.Cancellation));

    /// <param name="receive">Runs on the loop, and must not block.</param>
    public void OnMessage(PeerTopic topic, Action<SideMessageReceived> receive) => topics.Add(topic.Name, receive);

    public Task<ControlReply> RespondAsync(ControlCall call) =>
        methods.TryGetValue(call.Request.Method, out var respond) ? respond(call)
            : Task.FromResult(call.Fail($"this agent does not support the method {call.Request.Method}"));

    /// <returns>False if no feature owns the topic.</returns>
    public bool TryDeliver(SideMessageReceived message)
    {
        if (!topics.TryGetValue(message.Topic, out var receive)) return false;
        receive(message);
        return true;
    }
}
