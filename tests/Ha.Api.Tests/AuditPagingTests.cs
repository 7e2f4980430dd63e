using System.Net;
using Ha.Api.Access.Audit;
using Ha.Api.Infrastructure.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>The replicated audit log as REST clients see it.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class AuditPagingTests
{
    private const string Audit = "/api/v1/audit";

    [Fact]
    public async Task Entries_SurviveTheirNode_AndACursorContinuesOnAnother()
    {
        await using var s2 = await ApiApplication.StartAsync(
            before: application => application.Agent.Show(Sample.Cluster(node: "s2")));
        Store(s2).Prune();
        Page<AuditEntry> first;
        await using (var s1 = await ApiApplication.StartAsync())
        {
            Store(s1).Prune();
            await TokenUserTests.AddAsync(s1.Client, """{"name":"missed","rights":["operate"]}""");
            s1.Agent.Peers.Add(s2.Agent);
            s2.Agent.Peers.Add(s1.Agent);
            s2.Agent.Show(Sample.Cluster(2, node: "s2") with { View = new("2.s1", "s1", ["s1", "s2"]) });
            await HasAsync(s2, 1);
            await TokenUserTests.AddAsync(s2.Client, """{"name":"there"}""");
            await HasAsync(s1, 2);
            await TokenUserTests.AddAsync(s1.Client, """{"name":"here"}""");
            await HasAsync(s2, 3);
            first = await ReadAsync(s1, $"{Audit}?limit=1&order=time");
            s2.Agent.Partition();
        }

        var rest = (await ReadAsync(s2, first.NextLink!.Replace("limit=1", "limit=9"))).Items;
        Assert.Equal([("s1", "here"), ("s2", "there"), ("s1", "missed")],
            first.Items.Concat(rest).Select(static entry => (entry.Node!, entry.Target!.Name!)));
        Assert.Equal(new("permissions", null, "read, operate"), Assert.Single(rest[1].Changes!.Value));
        Assert.Contains($",s1,{first.Items[0].Uid}\r\n", await s2.Client.GetStringAsync($"{Audit}/export"),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task PagesAndCsv_HaveEachEntryOnce_WithEqualTimesAndLateArrivals()
    {
        await using var api = await ApiApplication.StartAsync();
        var now = DateTimeOffset.UtcNow.ToMicroseconds();
        Store(api).Merge([.. Enumerable.Range(1, 600).Select(tag => Row(now - (tag % 7), tag))]);

        List<AuditEntry> listed = [];
        for (var link = $"{Audit}?limit=70&node=s2&order=time"; link is not null;)
        {
            var page = await ReadAsync(api, link);
            listed.AddRange(page.Items);
            link = page.NextLink;
            Store(api).Merge([Row(now + listed.Count, 2), Row(now - 100, 2)]);
        }

        Assert.Equal((301, 301), (listed.Count, listed.DistinctBy(static entry => entry.Uid).Count()));
        Assert.Equal(listed.OrderByDescending(static entry => entry.At), listed);
        Assert.Equal(300, (await ReadAsync(api, $"{Audit}?limit=500&node=s1")).Items.Length);
        var lines = (await api.Client.GetStringAsync($"{Audit}/export")).TrimEnd().Split("\r\n");
        Assert.Equal((607, 607), (lines.Length, lines.Distinct().Count()));
    }

    [Fact]
    public async Task Pages_AreByDescendingId_AndTheOrderByTimeStartsWithTheCurrentEntries()
    {
        await using var api = await ApiApplication.StartAsync();
        foreach (var days in new[] { 365, 0, -1 })
            Store(api).Merge([Row(DateTimeOffset.UtcNow.AddDays(days).ToMicroseconds(), 2)]);

        var first = await ReadAsync(api, $"{Audit}?limit=2");
        var rest = await ReadAsync(api, first.NextLink!);
        var byTime = await ReadAsync(api, $"{Audit}?order=time");

        Assert.Equal([3L, 2, 1], first.Items.Concat(rest.Items).Select(static entry => entry.Id));
        Assert.EndsWith("cursor=2", first.NextLink, StringComparison.Ordinal);
        Assert.Equal([2L, 3], byTime.Items.Select(static entry => entry.Id));
        foreach (var query in new[] { "cursor=1-1", "order=time&cursor=1-x", "order=size" })
        {
            await ApiApplication.ProblemAsync(
                await api.Client.GetAsync($"{Audit}?{query}"), HttpStatusCode.BadRequest, "malformed-request");
        }
    }

    [Theory]
    [InlineData("BERT user", 1)]
    [InlineData("10.0.0.9 b_rt", 0)]
    [InlineData("%", 0)]
    public async Task Search_FindsEachWord_AlsoBeyondTheLargestPage(string text, int count)
    {
        await using var api = await ApiApplication.StartAsync();
        var now = DateTimeOffset.UtcNow.ToMicroseconds();
        Store(api).Merge([Row(now - 1, 2, target: "bert"), .. Enumerable.Range(1, 501).Select(tag => Row(now, tag))]);

        var page = await ReadAsync(api, $"{Audit}?order=time&text={Uri.EscapeDataString(text)}");

        Assert.Equal(count, page.Items.Length);
    }

    private static AuditRow Row(long at, int tag, string? target = null) => new()
    {
        AtMicroseconds = at, Tag = tag, Node = tag % 2 == 0 ? "s2" : null, Actor = "anna", From = "10.0.0.9",
        What = "Create a user", TargetName = target, Request = "POST /api/v1/users", Status = 201,
    };

    private static AuditStore Store(ApiApplication api) => api.Parts.GetRequiredService<AuditStore>();

    private static Task<Page<AuditEntry>> ReadAsync(ApiApplication api, string link) =>
        api.GetAsync(link, HaJson.Default.PageAuditEntry);

    private static Task HasAsync(ApiApplication api, int count) => Until.TrueAsync(
        async () => (await ReadAsync(api, Audit)).Items.Length == count, $"the node has {count} entries");
}
