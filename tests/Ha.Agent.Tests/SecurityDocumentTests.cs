using Ha.Agent.Commands.Setup;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>What docs/operating/security.md and docs/reference/limits.md say of the agent is so.</summary>
public sealed class SecurityDocumentTests
{
    [Fact]
    public void PortsAndLimits_AreTheProgramsOwn()
    {
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/operating/security.md"))
            + File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/reference/limits.md"));
        foreach (var stated in new[]
        {
            $"| {Invitation.Port}/tcp | ha-agent |",
            $"`/run/ha-appliance/{ControlProtocol.SocketName}`",
            $"| a member of group `{ControlAccess.GroupName}`, ",
            $"| {ConfigurationReader.MaxBytes >> 20} MiB, ",
            $"| {ControlConnectionLimiter.MaxConnections}; {ControlConnectionLimiter.MaxOfOneUser} per user, "
                + $"and {ControlConnectionLimiter.KeptForRoot} are reserved",
        })
        {
            Assert.Contains(stated, text, StringComparison.Ordinal);
        }
    }
}
