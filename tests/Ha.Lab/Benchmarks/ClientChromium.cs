using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;
using Ha.Lab.Hosts;

namespace Ha.Lab.Benchmarks;

/// <summary>One page in Chromium on the lab's client, driven through the DevTools pipe.</summary>
internal sealed class ClientChromium : IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(90);

    private readonly Process browser;
    private readonly string? session;
    private int lastId;

    internal ClientChromium(Laboratory lab, string url)
    {
        browser = Command.Start(["ip", "netns", "exec", lab.Client.Namespace, "sh", "-c",
            "exec chromium-headless-shell --no-sandbox --ignore-certificate-errors --remote-debugging-pipe "
            + "--no-proxy-server --user-data-dir=\"$0\" 3<&0 4>&1 >/dev/null 2>&1",
            Path.Combine(lab.Folder, "chromium")]);
        var page = (string?)Call("Target.createTarget", new() { ["url"] = url })?["targetId"];
        var attached = Call("Target.attachToTarget", new() { ["targetId"] = page, ["flatten"] = true });
        session = (string?)attached?["sessionId"];
    }

    internal JsonNode? Evaluate(string script) =>
        Call("Runtime.evaluate", new() { ["expression"] = script })?["result"]?["value"];

    internal void WaitUntil(string condition) => LabClock.WaitUntil(
        () => (bool?)Evaluate($"!!({condition})") == true, WaitTimeout, () => $"the page lacks {condition}");

    public void Dispose()
    {
        browser.Kill(entireProcessTree: true);
        browser.Dispose();
    }

    /// <returns>Null for an error, as while the page navigates.</returns>
    private JsonNode? Call(string method, JsonObject parameters)
    {
        var request = new JsonObject { ["id"] = ++lastId, ["method"] = method, ["params"] = parameters };
        if (session is not null) request["sessionId"] = session;
        browser.StandardInput.Write(request.ToJsonString() + '\0');
        browser.StandardInput.Flush();
        while (true)
        {
            if (JsonNode.Parse(ReadMessage()) is { } message && (int?)message["id"] == lastId) return message["result"];
        }
    }

    private string ReadMessage()
    {
        var text = new StringBuilder();
        for (int next; (next = browser.StandardOutput.Read()) != 0;)
            text.Append(next > 0 ? (char)next : throw new EndOfStreamException("Chromium has exited"));
        return text.ToString();
    }
}
