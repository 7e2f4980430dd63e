using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Tokens;

/// <summary>Reads and writes the files that hold this node's tokens and their hashes.</summary>
internal sealed class TokenFiles(ApiOptions options)
{
    private const int MinTokenLength = 20;
    private const UnixFileMode Others = UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.GroupWrite;

    /// <summary>The file of <see cref="TokenState"/>. Only the service writes it.</summary>
    public string StatePath => options.OwnFile("cluster-tokens.json");

    /// <summary>The token that a first start creates, until it is replaced. The service never reads it.</summary>
    public string FirstTokenPath => options.OwnFile("first-token");

    /// <summary>The operator's file with the token itself; null when only a hash is stored.</summary>
    public string? PlainFile(TokenScope scope) => scope == TokenScope.Api ? options.TokenFile : null;

    public bool HasIssued(TokenScope scope) => File.Exists(options.OwnFile(scope.HashFile));

    /// <summary>The token that was last issued on this node; null when there is none.</summary>
    /// <exception cref="InvalidDataException">The file is damaged, or other users can read it.</exception>
    public StoredToken? ReadIssued(TokenScope scope)
    {
        if (!HasIssued(scope)) return null;
        var path = options.OwnFile(scope.HashFile);
        var remedy = $"create a token with 'ha-agent token replace{(scope == TokenScope.Api ? "" : " --fencing")}'";
        try
        {
            if (JsonSerializer.Deserialize(ReadPrivate(path), ApiJson.Default.StoredToken) is { Sha256: { } hash } token
                && Convert.FromHexString(hash).Length == SHA256.HashSizeInBytes)
                return token with { Sha256 = hash.ToLowerInvariant() };
        }
        catch (Exception error) when (error is JsonException or FormatException)
        {
            throw new InvalidDataException($"{path} is damaged ({error.Message}): {remedy}.", error);
        }
        throw new InvalidDataException($"{path} contains no hash: {remedy}.");
    }

    /// <summary>The hash of the token in this node's own file; null when there is no fencing token.</summary>
    /// <exception cref="InvalidDataException">The file is damaged, or other users can read it.</exception>
    public string? ReadLocal(TokenScope scope)
    {
        if (PlainFile(scope) is not { } path)
        {
            return ReadIssued(scope)?.Sha256 ?? (scope == TokenScope.Fencing
                ? null : throw new FileNotFoundException($"{options.OwnFile(scope.HashFile)} does not exist."));
        }

        var token = ReadPrivate(path).Trim();
        return token.Length >= MinTokenLength && token.All(static c => c is > ' ' and <= '~')
            ? Secrets.HashOf(token)
            : throw new InvalidDataException(
                $"{path} must contain exactly one token of at least {MinTokenLength} visible ASCII characters.");
    }

    /// <summary>Stores a new token. If this throws, the previous token is still in place.</summary>
    public void Write(TokenScope scope, string token, StoredToken stored)
    {
        if (PlainFile(scope) is not { } path)
        {
            WriteIssued(scope, stored);
            return;
        }

        // In place, so that it keeps its owner and group. It is opened first: a denied write must change nothing.
        using var file = new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.OpenOrCreate, Access = FileAccess.ReadWrite, Share = FileShare.ReadWrite, BufferSize = 0,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        RequirePrivate(path);
        // Without that directory no service has ever run with these options.
        if (Directory.Exists(options.OwnDirectory)) WriteIssued(scope, stored);
        file.Write(Encoding.ASCII.GetBytes(token + "\n"));
        file.SetLength(file.Position);
        file.Flush(flushToDisk: true);
    }

    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public TokenState ReadState()
    {
        if (!File.Exists(StatePath)) return TokenState.Empty;
        try
        {
            return JsonSerializer.Deserialize(File.ReadAllBytes(StatePath), ApiJson.Default.TokenState)
                is { Renewed: not null, Replaced: not null, Local: not null } state
                && state.Renewed.Values.All(static record => record is { Id: not null, Sha256: not null })
                ? state : throw new InvalidDataException("a field is missing");
        }
        catch (JsonException error)
        {
            throw new InvalidDataException(error.Message, error);
        }
    }

    public void WriteState(TokenState state) =>
        OwnerOnly.WriteFile(StatePath, JsonSerializer.SerializeToUtf8Bytes(state, ApiJson.Default.TokenState));

    public static bool IsFault(Exception error) =>
        error is IOException or UnauthorizedAccessException or InvalidDataException;

    private void WriteIssued(TokenScope scope, StoredToken stored) => OwnerOnly.WriteFileForOwnerOf(
        Directory.Exists(options.OwnDirectory) ? options.OwnDirectory : options.StateDirectory,
        options.OwnFile(scope.HashFile),
        JsonSerializer.SerializeToUtf8Bytes(stored, ApiJson.Default.StoredToken));

    private static string ReadPrivate(string path)
    {
        RequirePrivate(path);
        return UserText.Decode(File.ReadAllBytes(path))
            ?? throw new InvalidDataException($"{UserText.Rejection(path)}.");
    }

    private static void RequirePrivate(string path)
    {
        if ((File.GetUnixFileMode(path) & Others) != UnixFileMode.None)
            throw new InvalidDataException(
                $"{path} contains a secret, but other users can read or change it. Run: chmod o-rw,g-w {path}");
    }
}

/// <summary>A token as it is stored.</summary>
/// <param name="Name">Name of the actor that it stands for.</param>
/// <param name="Sha256">Hash in hex. A token of 32 random bytes needs no slow hash.</param>
/// <param name="ForCluster">It replaces the token of every node; false for the token of a first start.</param>
internal sealed record StoredToken(string Name, string Sha256, DateTimeOffset CreatedAt, bool ForCluster = false);
