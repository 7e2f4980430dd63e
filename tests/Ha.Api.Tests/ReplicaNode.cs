using Ha.Api.Access.Users;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests;

/// <summary>The users and webhooks of one node, on real files. The test carries the messages and supplies the time.
/// </summary>
internal sealed class ReplicaNode : IDisposable
{
    private readonly OutboxSignal signal = new();
    private readonly AgentClient agent;
    private readonly SqliteFile<WebhooksContext> file;
    private UserReplicator people;
    private SharedWebhooks webhooks;

    public ReplicaNode(string name)
    {
        Name = name;
        agent = new(Options, TimeProvider.System, NullLogger<AgentClient>.Instance);
        file = DatabaseFiles.At<WebhooksContext>(
            Options.OwnFile("webhooks.db"), WebhooksMigrations.All, TimeProvider.System);
        (Store, people, webhooks) = Open();
    }

    public string Name { get; }

    public ApiOptions Options { get; } = new() { StateDirectory = Directory.CreateTempSubdirectory("ha-").FullName };

    public UserStore Store { get; private set; }

    public List<UserRecord> Users => [.. Store.All.Records];

    public List<SharedWebhook> Webhooks => file.Use(static db =>
        db.Webhooks.AsNoTracking().OrderBy(static row => row.Id).ToList().ConvertAll(SharedWebhook.Of));

    public void AddUser(string id, string userName, ImmutableArray<Right> rights, string hash, long now) =>
        Store.Change(_ => UserRecord.Create(id, userName, rights, hash, now));

    public void EditUser(string id, string userName, ImmutableArray<Right> rights, long now) =>
        Store.Change(users => users.Single(user => user.Id == id).WithSettings(userName, rights, Name, now));

    /// <summary>Replaces the token; an empty hash removes the user.</summary>
    public void SetToken(string id, string hash, long now) =>
        Store.Change(users => users.Single(user => user.Id == id).WithToken(hash, now));

    public void AddWebhook(SharedWebhook webhook) => Write(db => db.Webhooks.Add(webhook.ToRow()));

    public void EditWebhook(string id, Func<SharedWebhook, SharedWebhook> change, long now) =>
        Write(db => WebhookRecord.Edit(db.Webhooks.Find(id)!, now, change));

    public void RemoveWebhook(string id, long now) => Write(db =>
    {
        db.Webhooks.Remove(db.Webhooks.Find(id)!);
        db.Removed.Add(new() { Id = id, AtMicroseconds = now });
    });

    public void Write(Action<WebhooksContext> change) => file.Use(db =>
    {
        change(db);
        db.SaveChanges();
    });

    public List<PeerMessage> BeginRound() => [.. people.BeginRound(), .. webhooks.BeginRound()];

    public List<PeerMessage> Receive(PeerMessage message) =>
        [.. people.Receive(message), .. webhooks.Receive(message)];

    public void Restart()
    {
        people.Dispose();
        webhooks.Dispose();
        (Store, people, webhooks) = Open();
    }

    public void Dispose()
    {
        foreach (var part in new IDisposable[] { people, webhooks, file, agent, signal }) part.Dispose();
        Directory.Delete(Options.StateDirectory, recursive: true);
    }

    private (UserStore, UserReplicator, SharedWebhooks) Open()
    {
        var store = new UserStore(Options, NullLogger<UserStore>.Instance);
        return (store, new(store, agent, TimeProvider.System, NullLogger<UserReplicator>.Instance),
            new(file, agent, signal, TimeProvider.System, NullLogger<SharedWebhooks>.Instance));
    }
}
