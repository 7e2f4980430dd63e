using System.Text.Json.Nodes;

namespace Ha.Core.Primitives;

public static class JsonNodes
{
    /// <summary>Replaces a value in its tree. Unlike <c>ReplaceWith</c>, this needs no reflection.</summary>
    public static void Replace(JsonNode node, JsonNode value)
    {
        if (node.Parent is JsonArray items) items[node.GetElementIndex()] = value;
        else if (node.Parent is JsonObject members) members[node.GetPropertyName()] = value;
    }
}
