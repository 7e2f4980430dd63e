using Ha.Agent.Administration.Backups;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands.Backups;

/// <summary>Reads a passphrase from a file or the terminal. Other users could read an argument.</summary>
internal static class Passphrase
{
    /// <summary>
    /// The passphrase of an existing archive. Invalid bytes become U+FFFD, because archives up to 0.4.0 were encrypted
    /// with such passphrases. The archive's verifier detects any misreading.
    /// </summary>
    /// <param name="file">A file whose first line it is; <c>-</c> for standard input; null for the terminal.</param>
    public static string Read(string? file)
    {
        if (file is null) return Prompt("Passphrase: ");
        using var reader = new StreamReader(CommandInput.Open(file));
        var line = new StringBuilder();
        while (line.Length <= BackupRequest.MaxPassphraseLength && reader.Read() is var letter and not (-1 or '\n'))
            line.Append((char)letter);
        return line.ToString().TrimEnd('\r');
    }

    /// <summary>The passphrase of a new archive. On a terminal it is typed twice.</summary>
    public static string ReadNew(string? file)
    {
        var passphrase = file is null ? Prompt("Passphrase: ") : CommandInput.ReadLine(file);
        if (BackupRequest.CheckPassphrase(passphrase) is { } problem)
            throw new BackupException(problem, ExitCode.Usage);
        return file is not null || Prompt("Repeat the passphrase: ") == passphrase ? passphrase
            : throw new BackupException("the passphrases differ; run the command again", ExitCode.Usage);
    }

    private static string Prompt(string prompt)
    {
        if (Console.IsInputRedirected)
        {
            throw new BackupException(
                "a passphrase is needed, and there is no terminal; pass --passphrase-file FILE", ExitCode.Usage);
        }

        return CommandInput.PromptSecret(prompt);
    }
}
