using System.Text.Json;
using Ha.Api.Access.Users;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests;

/// <summary>The users and webhooks of one node. The test carries the messages and supplies the time.</summary>
internal abstract class ReplicaNode(string name)
{
    public string Name => name;

    public abstract List<LegacyUser> Users { get; }

    public abstract List<SharedWebhook> Webhooks { get; }

    public abstract void AddUser(string id, string userName, ImmutableArray<Right> rights, string hash, long now);

    public abstract void EditUser(string id, string userName, ImmutableArray<Right> rights, long now);

    /// <summary>Replaces the token; an empty hash removes the user.</summary>
    public abstract void SetToken(string id, string hash, long now);

    public abstract void AddWebhook(SharedWebhook webhook);

    public abstract void EditWebhook(string id, Func<SharedWebhook, SharedWebhook> change, long now);

    public abstract void RemoveWebhook(string id, long now);

    public abstract List<PeerMessage> BeginRound();

    public abstract List<PeerMessage> Receive(PeerMessage message);

    public virtual void Restart()
    {
    }
}

/// <summary>The product's stores and protocol, on real files.</summary>
internal sealed class CurrentNode : ReplicaNode, IDisposable
{
    private readonly OutboxSignal signal = new();
    private readonly AgentClient agent;
    private readonly SqliteFile<WebhooksContext> file;
    private UserReplicator people;
    private SharedWebhooks webhooks;

    public CurrentNode(string name) : base(name)
    {
        agent = new(Options, TimeProvider.System, NullLogger<AgentClient>.Instance);
        file = DatabaseFiles.At<WebhooksContext>(
            Options.OwnFile("webhooks.db"), WebhooksMigrations.All, TimeProvider.System);
        (Store, people, webhooks) = Open();
    }

    public ApiOptions Options { get; } = new() { StateDirectory = Directory.CreateTempSubdirectory("ha-").FullName };

    public UserStore Store { get; private set; }

    public override List<LegacyUser> Users => [.. Store.All.Records.Select(static user => user.ToLegacy())];

    public override List<SharedWebhook> Webhooks => file.Use(static db =>
        db.Webhooks.AsNoTracking().OrderBy(static row => row.Id).ToList().ConvertAll(SharedWebhook.Of));

    public override void AddUser(string id, string userName, ImmutableArray<Right> rights, string hash, long now) =>
        Store.Change(_ => UserRecord.Create(id, userName, rights, hash, now));

    public override void EditUser(string id, string userName, ImmutableArray<Right> rights, long now) =>
        Store.Change(users => users.Single(user => user.Id == id).WithSettings(userName, rights, Name, now));

    public override void SetToken(string id, string hash, long now) =>
        Store.Change(users => users.Single(user => user.Id == id).WithToken(hash, now));

    public override void AddWebhook(SharedWebhook webhook) => Write(db => db.Webhooks.Add(webhook.ToRow()));

    public override void EditWebhook(string id, Func<SharedWebhook, SharedWebhook> change, long now) =>
        Write(db => WebhookRecord.Edit(db.Webhooks.Find(id)!, now, change));

    public override void RemoveWebhook(string id, long now) => Write(db =>
    {
        db.Webhooks.Remove(db.Webhooks.Find(id)!);
        db.Removed.Add(new() { Id = id, AtMicroseconds = now });
    });

    public void Write(Action<WebhooksContext> change) => file.Use(db =>
    {
        change(db);
        db.SaveChanges();
    });

    public override List<PeerMessage> BeginRound() => [.. people.BeginRound(), .. webhooks.BeginRound()];

    public override List<PeerMessage> Receive(PeerMessage message) =>
        [.. people.Receive(message), .. webhooks.Receive(message)];

    public override void Restart()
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

/// <summary>A model of the release db4ea691: whole lists, and the later change of a record wins.</summary>
internal sealed class ReleasedNode(string name) : ReplicaNode(name)
{
    private readonly SortedDictionary<string, LegacyUser> users = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, SharedWebhook> webhooks = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> removed = [];

    public override List<LegacyUser> Users => [.. users.Values.Where(static user => !user.IsRemoved)];

    public override List<SharedWebhook> Webhooks => [.. webhooks.Values];

    public override void AddUser(string id, string userName, ImmutableArray<Right> rights, string hash, long now) =>
        users[id] = new(id, userName, NamesOf(rights), hash, now, now);

    public override void EditUser(string id, string userName, ImmutableArray<Right> rights, long now) =>
        Keep(users[id] with { Name = userName, Rights = NamesOf(rights) }, now);

    public override void SetToken(string id, string hash, long now) =>
        Keep(users[id] with { Sha256 = hash, TokenSince = now }, now);

    public override void AddWebhook(SharedWebhook webhook) => webhooks[webhook.Id] = webhook;

    public override void EditWebhook(string id, Func<SharedWebhook, SharedWebhook> change, long now) =>
        webhooks[id] = change(webhooks[id]) with { ChangedAt = Math.Max(now, webhooks[id].ChangedAt + 1) };

    public override void RemoveWebhook(string id, long now)
    {
        webhooks.Remove(id);
        removed[id] = now;
    }

    public override List<PeerMessage> BeginRound() => [UserList(requests: true), WebhookList(requests: true)];

    public override List<PeerMessage> Receive(PeerMessage message)
    {
        if (message.Topic == "people")
        {
            var list = JsonSerializer.Deserialize(message.Text, ApiJson.Shared.LegacyUsers)!;
            foreach (var user in list.People.Where(user =>
                !users.TryGetValue(user.Id, out var own) || own.ChangedAt < user.ChangedAt)) users[user.Id] = user;
            return list.Asks && !users.Values.SequenceEqual(list.People)
                ? [UserList(requests: false) with { Node = message.Node }] : [];
        }

        if (message.Topic != "webhooks") return [];
        var theirs = JsonSerializer.Deserialize(message.Text, ApiJson.Shared.LegacyWebhooks)!;
        foreach (var (id, at) in theirs.Removed) RemoveWebhook(id, at);
        foreach (var webhook in theirs.Webhooks.Where(webhook => !removed.ContainsKey(webhook.Id)
            && (!webhooks.TryGetValue(webhook.Id, out var own) || own.ChangedAt < webhook.ChangedAt)))
            AddWebhook(webhook);
        return theirs.Asks && !(webhooks.Values.SequenceEqual(theirs.Webhooks) && removed.Count == theirs.Removed.Count)
            ? [WebhookList(requests: false) with { Node = message.Node }] : [];
    }

    private static string NamesOf(ImmutableArray<Right> rights) =>
        string.Join(',', rights.Append(Right.Read).Distinct().Order());

    private void Keep(LegacyUser user, long now) =>
        users[user.Id] = user with { ChangedAt = Math.Max(now, user.ChangedAt + 1) };

    private PeerMessage UserList(bool requests) =>
        new("people", JsonSerializer.Serialize(new([.. users.Values], requests), ApiJson.Shared.LegacyUsers));

    private PeerMessage WebhookList(bool requests) => new("webhooks",
        JsonSerializer.Serialize(new([.. webhooks.Values], removed, requests), ApiJson.Shared.LegacyWebhooks));
}
