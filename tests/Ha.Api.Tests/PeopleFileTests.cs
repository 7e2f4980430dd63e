using System.Text.Json;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Tests;

/// <summary>people.json is migrated once, and undoes no revocation.</summary>
public sealed class PeopleFileTests : IDisposable
{
    private const long Start = 1_800_000_000_000_000;
    private static readonly string[] Ids = ["deleted", "lowered", "renewed"];

    private readonly ReplicaNode node = new("s1");

    private string PeoplePath => node.Options.OwnFile("people.json");

    private IEnumerable<string> Users =>
        node.Users.Select(static user => $"{user.Sha256} {string.Join(',', user.RightsOf())}");

    public void Dispose() => node.Dispose();

    [Fact]
    public void OnlyFile_BecomesTheRecords_AndIsDeleted()
    {
        StartWith(Entry("kept"), Entry("deleted") with { Sha256 = "" });
        Assert.True(node.Store.IsUnsaved);

        node.Store.Merge(new([], []));
        node.Restart();

        Assert.Equal(["old-kept Read,Operate"], Users);
        Assert.Equal("deleted", Assert.Single(node.Store.All.Removed));
        Assert.False(File.Exists(PeoplePath) || node.Store.IsUnsaved);
    }

    [Fact]
    public void StaleFile_ChangesNoRecord()
    {
        AddUsers();
        node.SetToken("deleted", "", Start + 10);
        node.EditUser("lowered", "lowered", [], Start + 10);
        node.SetToken("renewed", "new", Start + 10);
        var before = UserFiles.Serialize(node.Store.All);

        StartWith([.. Ids.Select(Entry)]);

        Assert.Equal(before, UserFiles.Serialize(node.Store.All));
    }

    [Fact]
    public void FileBesideDamagedRecords_IsNotUsed()
    {
        OwnerOnly.WriteFile(node.Options.OwnFile("users.json"), "{"u8);

        StartWith(Entry("deleted"));

        Assert.Empty(Users);
    }

    [Fact]
    public void ChangesThatOnlyTheFileHas_Apply()
    {
        AddUsers();

        StartWith(
            Entry("added"),
            Entry("deleted") with { Sha256 = "", ChangedAt = Start + 1 },
            Entry("lowered") with { Rights = "Read", ChangedAt = Start + 1 },
            Entry("renewed") with { Sha256 = "new", TokenSince = Start + 1, ChangedAt = Start + 1 });

        Assert.Equal(["old-added Read,Operate", "old-lowered Read", "new Read,Operate"], Users);
    }

    private static PeopleEntry Entry(string id) => new(id, id, "Read,Operate", $"old-{id}", Start, Start);

    private void AddUsers()
    {
        foreach (var id in Ids) node.AddUser(id, id, [Right.Operate], $"old-{id}", Start);
    }

    private void StartWith(params ImmutableArray<PeopleEntry> people)
    {
        OwnerOnly.WriteFile(PeoplePath, JsonSerializer.SerializeToUtf8Bytes(new(people), ApiJson.Shared.PeopleFile));
        node.Restart();
    }
}
