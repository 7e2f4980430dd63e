using System.Collections.Concurrent;
using System.Security.Claims;
using System.Security.Cryptography;
using Microsoft.AspNetCore.DataProtection;

namespace Ha.Web.Security;

/// <summary>
/// Exchanges sign-outs with the other dashboards through the APIs, which replicate them. A sign-out stays in a file
/// until an API has accepted it, encrypted as the cookie is, because reporting it takes the session's token.
/// </summary>
internal sealed partial class ClusterSignOuts(ImmutableArray<ApiEndpoint> apis, string folder,
    IDataProtectionProvider protection, TimeProvider time, ILogger<ClusterSignOuts> log) : BackgroundService
{
    private const string Route = "api/v1/sign-outs";
    private const int MaxPerQuery = 100;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(3);

    // After the first answer: a dead node must not slow down every page.
    private static readonly TimeSpan MaxWaitForOthers = TimeSpan.FromMilliseconds(250);

    private readonly IDataProtector protector = protection.CreateProtector("sign-outs");
    private readonly ConcurrentDictionary<object, ClaimsPrincipal> openPages = new();

    /// <summary>Whether a sign-out waits for an API to accept it.</summary>
    public bool ArePending => Directory.Exists(folder) && Directory.EnumerateFiles(folder).Any();

    /// <summary>Ends a session here and reports that to the cluster.</summary>
    public async Task EndAsync(ClaimsPrincipal user)
    {
        if (user.Identity is not { IsAuthenticated: true }) return;
        var (id, token) = (Session.Id(user), Session.Token(user));
        try
        {
            Session.End(user, time.GetUtcNow());
            await File.WriteAllTextAsync(Path.Combine(folder, id), protector.Protect(token));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            NotStored(error.Message);
        }

        await ReportAsync(id, token);
    }

    /// <summary>Ends a session here if it was signed out on another node, or if every API rejects its token.</summary>
    public Task CheckAsync(ClaimsPrincipal user) => CheckAsync(Session.Token(user), [user]);

    /// <summary>Checks the session of an open page regularly, until <see cref="Close"/>.</summary>
    public void Open(object page, ClaimsPrincipal user) => openPages[page] = user;

    public void Close(object page) => openPages.TryRemove(page, out _);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            await Task.Delay(PollInterval, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (stoppingToken.IsCancellationRequested) return;
            var checks = openPages.Values.Where(user => !Session.HasEnded(user, time.GetUtcNow()))
                .DistinctBy(Session.Id).GroupBy(Session.Token)
                .SelectMany(users => users.Chunk(MaxPerQuery).Select(some => CheckAsync(users.Key, some)));
            await Task.WhenAll(checks.Append(ReportPendingAsync()));
        }
    }

    private async Task CheckAsync(string token, ClaimsPrincipal[] users)
    {
        var responses = await QueryAllAsync(
            api => new ApiSession(token).FindSignOutsAsync(api, [.. users.Select(Session.Id)]),
            static response => response.Fault?.Kind != ApiFaultKind.Unreachable);
        var isRevoked = responses.Count == apis.Length
            && responses.TrueForAll(static response => response.Fault?.Kind == ApiFaultKind.TokenRefused);
        var ended = responses.SelectMany(static response => response.Value?.Items ?? []).ToHashSet();
        try
        {
            foreach (var user in users.Where(user => isRevoked || ended.Contains(new SignOut(Session.Id(user)))))
                Session.End(user, time.GetUtcNow());
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            NotStored(error.Message);
        }
    }

    private async Task ReportPendingAsync()
    {
        try
        {
            foreach (var file in new DirectoryInfo(folder).GetFiles().Take(MaxPerQuery))
            {
                var age = time.GetUtcNow().UtcDateTime - file.LastWriteTimeUtc;
                if (age.Duration() < PollInterval) continue; // the first attempt is in progress
                if (age < Session.Lifetime && TokenIn(file) is { } token) await ReportAsync(file.Name, token);
                else file.Delete();
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            NotStored(error.Message);
        }
    }

    private string? TokenIn(FileInfo file)
    {
        try
        {
            return protector.Unprotect(File.ReadAllText(file.FullName));
        }
        catch (CryptographicException)
        {
            return null; // the keys were replaced, which has ended the session too
        }
    }

    private async Task ReportAsync(string id, string token)
    {
        var command = new ClusterCommand(HttpMethod.Put, $"{Route}/{id}", null);
        var outcomes = await QueryAllAsync(
            api => new ApiSession(token).CommandAsync([api], command, id, CancellationToken.None),
            static outcome => outcome is CommandOutcome.Done);
        var isRevoked = outcomes.Count == apis.Length && outcomes.TrueForAll(
            static outcome => outcome is CommandOutcome.Refused { Fault.Kind: ApiFaultKind.TokenRefused });
        if (!isRevoked && !outcomes.Exists(static outcome => outcome is CommandOutcome.Done)) return;
        try
        {
            File.Delete(Path.Combine(folder, id));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            NotStored(error.Message);
        }
    }

    // Requests that are still in progress at the end continue until their own timeout.
    private async Task<List<T>> QueryAllAsync<T>(Func<ApiEndpoint, Task<T>> query, Func<T, bool> isResponse)
    {
        var requests = apis.Select(query).ToList();
        await Task.WhenAny(WaitAsync().WaitAsync(MaxWait, time));
        return [.. requests.Where(static request => request.IsCompletedSuccessfully)
            .Select(static request => request.Result)];

        async Task WaitAsync()
        {
            await foreach (var request in Task.WhenEach(requests))
                if (isResponse(await request)) break;
            await Task.WhenAny(Task.WhenAll(requests).WaitAsync(MaxWaitForOthers, time));
        }
    }

    [LoggerMessage(LogLevel.Error, "A sign-out cannot be stored in the state directory ({Reason}). It applies until "
        + "ha-web restarts, and on every node once an API has accepted it.")]
    private partial void NotStored(string reason);
}
