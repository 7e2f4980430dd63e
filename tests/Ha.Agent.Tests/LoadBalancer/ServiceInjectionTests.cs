using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>A field's value is either rejected or stays one literal word of the generated configuration.</summary>
public sealed class ServiceInjectionTests
{
    internal static readonly string[] Syntax =
        ["'", "\"", "\\", " ", "#", "$PATH", "\"${PATH}\"", "%", "%[src]", "%ci", " if ", "}", ")", ",", "\\n", "-f"];

    private static readonly string[] Fragments =
        [.. Syntax, "\n", "\nglobal\n", "\r", "\t", "\0", "\u2028", "/../", "1"];

    private const string Complete = """
        { "id": "shop", "listen": ["192.0.2.1:443"], "hosts": ["a.test"], "paths": ["/api"], "certificates": ["c"],
          "servers": [{ "address": "b.test:80", "name": "b", "tlsName": "b.test" }],
          "timeouts": { "connect": "1s", "client": "2s", "server": "3s", "tunnel": "4s" },
          "requestHeaders": [{ "name": "X", "value": "v" }], "responseHeaders": [{ "name": "Y" }],
          "allow": ["10.0.0.0/8"], "deny": ["fd00::1"], "rateLimit": { "limit": 1, "period": "5s" },
          "maintenancePage": "page", "haproxy": "haproxy", "stripPath": true, "addPath": "/app",
          "pathRules": [{ "path": "/api/old", "redirectTo": "/new", "redirectExact": true },
            { "path": "/api/longer/than/the/other/rule/can/become", "access": {
              "forwardAuth": { "url": "http://c.test/auth", "provider": "generic", "identityHeaders": ["X-Id"] } } }],
          "trustedProxies": { "networks": ["10.0.0.1"], "header": "X-Client" },
          "basicAuth": { "users": [
            { "name": "u", "passwordHash": "$5$salt$0123456789012345678901234567890123456789012" }] } }
        """;

    [Theory]
    [InlineData("""{ "type": "http", "path": "/up", "host": "a.test:80", "status": "200", "interval": "1s" }""")]
    [InlineData("""{ "type": "mysql", "user": "check" }""")]
    [Trait(Category.Name, Rounds.Category)]
    public void SyntaxInAnyField_AddsNoLineWordVariableOrExpression(string check)
    {
        var (random, json, accepted) = (new Random(Rounds.Seed(39)), JsonNode.Parse(Complete)!, 0);
        json["check"] = JsonNode.Parse(check);
        var expected = Render(json)!.ConvertAll(static words => (words[0], words.Count));
        for (var round = 0; round < 2000; round++)
        {
            var changed = json.DeepClone();
            var target = random.GetItems(Texts(changed).ToArray(), 1)[0];
            var text = target.GetValue<string>();
            var syntax = string.Concat(random.GetItems(Fragments, random.Next(1, 4)));
            target.ReplaceWith(text.Insert(random.Next(text.Length + 1), syntax));
            if (Render(changed) is not { } lines) continue;

            accepted++;
            Assert.Equal(expected, lines.ConvertAll(static words => (words[0], words.Count)));
            Assert.DoesNotContain(lines.SelectMany(static words => words), static word => word.Contains("EXPANDED"));
            var formats = lines.Where(static words => words is [_, "set-header" or "send" or "set-path", ..]
                    and not [_, _, "X-Real-IP" or "Location", ..])
                .Select(static words => words[^1].Replace("%[var(txn.ha_rest)]", ""))
                .Select(static format => format.EndsWith("%[path]") ? format[..^"%[path]".Length] : format);
            Assert.DoesNotContain(formats, static format => format.Replace("%%", "").Contains('%'));
        }

        Assert.InRange(accepted, 100, 1000);
    }

    private static IEnumerable<JsonNode> Texts(JsonNode? node) => node switch
    {
        JsonObject fields => fields.Where(static pair => pair.Key is not ("type" or "provider"))
            .SelectMany(pair => Texts(pair.Value)),
        JsonArray items => items.SelectMany(Texts),
        _ => node!.GetValueKind() == JsonValueKind.String ? [node] : [],
    };

    private static List<List<string>>? Render(JsonNode json)
    {
        var service = json.Deserialize(HaJson.Default.ServiceDefinition)!;
        service = service with { Servers = [service.Servers[0] with { Tls = ServerTls.Verified }] };
        if (!ConfigurationReader.CheckService(service).IsEmpty) return null;
        var text = ServiceRenderer.Render([service], new("/d", static name => $"/d/{name}", "/d/state")).ToText();
        return [.. text.Split('\n').Select(new ConfigurationTokenizer(["PATH=EXPANDED"]).Cut).Where(Enumerable.Any)];
    }
}
