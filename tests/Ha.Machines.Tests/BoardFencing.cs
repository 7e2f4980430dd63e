using System.Text.Json.Nodes;
using Ha.Lab.Hosts;

namespace Ha.Machines.Tests;

/// <summary>The fence devices of the rack: one BMC for each machine.</summary>
internal static class BoardFencing
{
    /// <summary>The <c>fencing</c> section of a cluster configuration.</summary>
    public static JsonObject Section(string password) => new()
    {
        ["devices"] = new JsonArray(Device("s1", "192.168.1.212", password), Device("s2", "192.168.1.213", password)),
    };

    private static JsonObject Device(string node, string address, string password) => new()
    {
        ["id"] = $"board-{node}", ["agent"] = "fence_ipmilan",
        ["plugs"] = new JsonObject { [node] = node },
        ["delay"] = node == "s1" ? "5s" : "0s", ["timeout"] = "5min",
        ["parameters"] = new JsonObject
        {
            ["ip"] = address, ["username"] = BoardController.User, ["password"] = password, ["lanplus"] = "1",
            ["cipher"] = "3",
        },
    };
}
