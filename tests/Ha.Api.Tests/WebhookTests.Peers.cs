using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Storage;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>Replication changes the receivers in the database, without a request to this node.</summary>
public sealed partial class WebhookTests
{
    [Fact]
    public async Task UrlIsCorrectedOnAnotherNode_TheEventDoesNotWaitForItsBackoff()
    {
        await using var broken = await Receiver.StartAsync();
        await using var working = await Receiver.StartAsync();
        broken.Answer = static _ => 500;
        await using var api = await ApiApplication.StartAsync(
            [.. Local, "--Webhooks:FirstRetryMs=600000", "--Webhooks:LongestRetrySeconds=900"]);
        await MakeAsync(api, broken);
        api.Agent.Append(Now(1));
        await Until.TrueAsync(async () => await DeliveriesAsync(api) is [{ Attempts: 1 }], "the first attempt fails");

        Replicate(api, known => known.Webhooks.Single().Url = working.Url);

        await Until.TrueAsync(() => !working.Received.IsEmpty, "the new URL gets a message");
        Assert.Equal("s1/5/1", Assert.Single(working.Received).Id);
    }

    [Fact]
    public async Task EventWhileTheReceiversAreLost_IsSentOnceAPeerHasRestoredThem()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var api = await ApiApplication.StartAsync(Local);
        await MakeAsync(api, receiver);
        var lost = DatabaseOf(api).Use(static known => known.Webhooks.AsNoTracking().Single());
        File.Delete(api.StateFile("webhooks.db"));
        api.Agent.Append(Now(1));
        await Until.TrueAsync(() => OutboxOf(api).HasHeldEvents, "the event is held back");

        Replicate(api, known => known.Webhooks.Add(lost));

        await Until.TrueAsync(() => !receiver.Received.IsEmpty, "the receiver gets a message");
        Assert.Equal("s1/5/1", Assert.Single(receiver.Received).Id);
    }

    private static SqliteFile<WebhooksContext> DatabaseOf(ApiApplication api) =>
        api.Parts.GetRequiredService<SqliteFile<WebhooksContext>>();

    private static void Replicate(ApiApplication api, Action<WebhooksContext> change)
    {
        DatabaseOf(api).Use(known =>
        {
            change(known);
            known.SaveChanges();
        });
        api.Parts.GetRequiredService<OutboxSignal>().Raise();
    }
}
