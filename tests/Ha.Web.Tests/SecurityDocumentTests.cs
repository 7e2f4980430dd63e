using Ha.Web.Security;

namespace Ha.Web.Tests;

/// <summary>What docs/operating/security.md and docs/reference/limits.md say of the dashboard is so.</summary>
public sealed class SecurityDocumentTests
{
    [Fact]
    public void PortLimitsAndSessions_AreTheProgramsOwn()
    {
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/operating/security.md"))
            + File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/reference/limits.md"));

        Assert.Contains($"| {new Uri(WebApplicationRun.DefaultUrl).Port}/tcp | ha-web |", text,
            StringComparison.Ordinal);
        Assert.Contains($"| dashboard forms | {WebApplicationRun.MaxBodyBytes / 1024} KiB |", text,
            StringComparison.Ordinal);
        Assert.Equal(TimeSpan.FromHours(12), Session.Lifetime);
        Assert.Contains("A session lasts twelve hours.", text, StringComparison.Ordinal);
    }
}
