using Ha.Core.Catalog;
using Ha.Core.Driver;

namespace Ha.Core.Tests.Engine;

internal sealed partial class ScenarioNode
{
    public void ObserveServers(string operation, ServerProgress progress) =>
        Step(new ServerChangeObserved(operation, progress, ServerMessages.ServerDrained("app/one")));
}
