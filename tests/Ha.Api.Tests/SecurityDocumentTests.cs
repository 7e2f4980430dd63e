using System.Net;
using Ha.Api.Access.Security;
using Ha.Api.Cluster.Configuration;
using Ha.Api.Cluster.Live;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Requests;

namespace Ha.Api.Tests;

/// <summary>What docs/operating/security.md and docs/reference/limits.md say of ha-api is so.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed class SecurityDocumentTests(SharedApi shared)
{
    private static readonly string Text =
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/operating/security.md"))
        + File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/reference/limits.md"));

    [Fact]
    public async Task WhatIsOpenWithoutAToken_IsAnswered()
    {
        var open = Text.Split("## Unauthenticated endpoints")[1].Split("```")[1]
            .Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.Equal(8, open.Length);
        foreach (var line in open)
        {
            var path = line.Replace("GET ", "", StringComparison.Ordinal)
                .Replace("{id}", "web", StringComparison.Ordinal).Replace("{code}", "busy", StringComparison.Ordinal);
            using var response = await shared.Api.Anonymous.GetAsync(path);
            Assert.True(response.StatusCode is HttpStatusCode.OK or HttpStatusCode.ServiceUnavailable
                or HttpStatusCode.MovedPermanently or HttpStatusCode.Found, $"{line}: {response.StatusCode}");
        }
    }

    [Fact]
    public void Limits_AreTheProgramsOwn()
    {
        var options = new ApiOptions();
        foreach (var stated in new[]
        {
            $"| {Startup.DefaultUrls.Split(':')[^1]}/tcp | ha-api |",
            $"| {DocumentLimiter.MaxConcurrent} at a time, 30 s each |",
            $"| {RequestLimits.MaxBodyBytes / 1024} KiB; path and query {LargeRequests.MaxTargetLength / 1024} KiB |",
            $"| {ApiOptions.MaxConnections}; {options.ConnectionsPerAddress} per address",
            $"| SignalR clients | {LiveClients.MaxClients}",
            $"| event search | {options.SearchSeconds} s",
            $"| closed after {options.AnonymousIdleSeconds} s without a request",
            $"| {options.RequestsPerSecond} per second with a burst of {options.RequestBurst},",
        })
        {
            Assert.Contains(stated, Text, StringComparison.Ordinal);
        }
    }
}
