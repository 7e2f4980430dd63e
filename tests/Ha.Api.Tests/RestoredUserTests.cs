using System.Text.Json;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests;

/// <summary>A restore leaves the backup's and the host's copy of each record, and the deletions of both.</summary>
public sealed class RestoredUserTests : IDisposable
{
    private readonly ApiOptions options = new() { StateDirectory = Directory.CreateTempSubdirectory().FullName };

    public RestoredUserTests() => Directory.CreateDirectory(options.OwnDirectory);

    public void Dispose() => Directory.Delete(options.StateDirectory, recursive: true);

    [Fact]
    public void ReplacedAndDeletedTokens_StayInvalid()
    {
        var saved = UserRecord.Create("p-1", "ci", [], "old", 1);
        var deleted = UserRecord.Create("p-2", "gone", [], "other", 1);
        File.WriteAllBytes(options.OwnFile("users.json"),
            UserFiles.Serialize(new([saved, deleted, saved.WithToken("new", 5)], [deleted.Id])));

        var user = Assert.Single(new UserStore(options, NullLogger<UserStore>.Instance).Users);

        Assert.Equal(("ci", "new"), (user.Name, user.Sha256));
    }

    [Fact]
    public void ChangedPasswordAndDeletedUser_StayInvalid()
    {
        var saved = AccountRecord.Create("anna", "old", UserRole.Viewer, fencing: false, 1);
        var (deleted, path) = (saved with { Id = "a-2" }, options.OwnFile(AccountStore.FileName));
        Replica<AccountRecord> both = new([saved, deleted, saved.WithPassword("new", isReset: false, 5)], [deleted.Id]);
        File.WriteAllText(path, JsonSerializer.Serialize(both, ApiJson.Shared.GetTypeInfo(both.GetType())!));

        Assert.Equal("new", Assert.Single(AccountStore.ReadFile(path).Records).Password.Value);
    }
}
