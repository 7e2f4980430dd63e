using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Reads what is too long or too secret for an argument.</summary>
internal static class CommandInput
{
    public const string StandardInput = "-";

    /// <summary>Reads a file, a pipe or standard input, up to the size limit of a managed file.</summary>
    public static byte[] Read(string file)
    {
        var name = NameOf(file);
        if (Directory.Exists(file)) throw new CommandException($"{name} is a directory; name a file", ExitCode.Failed);
        try
        {
            using var stream = Open(file);
            var buffer = new byte[FileSet.MaxFileBytes + 1];
            var length = stream.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
            if (length == buffer.Length)
                throw new CommandException($"{name} exceeds {FileSet.MaxFileBytes >> 20} MiB", ExitCode.Refused);
            // Usually the command before the pipe has failed. An empty deny list would pass every validation.
            return length > 0 || file != StandardInput ? buffer[..length] : throw new CommandException(
                "standard input is empty, so nothing was changed; for empty content, name /dev/null", ExitCode.Usage);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new CommandException($"{name} cannot be read: {e.Message}", ExitCode.Failed);
        }
    }

    /// <summary>Whether an argument names a regular file that other users cannot read.</summary>
    public static bool IsPrivate(string file) => file != StandardInput
        && FileStatus.Of(file) is { IsFile: true } status
        && !((UnixFileMode)status.Mode).HasFlag(UnixFileMode.OtherRead);

    public static string ReadText(string file) => UserText.Decode(Read(file)) ?? throw NotText(file, ExitCode.Usage);

    /// <summary>Reads the first line of a file or of standard input, without waiting for more.</summary>
    public static string ReadLine(string file)
    {
        using var stream = Open(file);
        return UserText.FirstLine(stream) ?? throw NotText(file, ExitCode.Usage);
    }

    public static CommandException NotText(string file, int code) => new(UserText.Rejection(NameOf(file)), code);

    public static string NameOf(string file) => file == StandardInput ? "standard input" : $"'{file}'";

    public static Stream Open(string file) => file == StandardInput ? Console.OpenStandardInput() : File.OpenRead(file);

    /// <summary>Reads a line from the terminal without showing it.</summary>
    public static string PromptSecret(string prompt)
    {
        // Reading the terminal's state turns its echo off, before the prompt invites typing.
        _ = Console.KeyAvailable;
        Console.Error.Write(prompt);
        var typed = new StringBuilder();
        while (Console.ReadKey(intercept: true) is { Key: not ConsoleKey.Enter } key)
        {
            if (key.Key == ConsoleKey.Backspace) typed.Length = Math.Max(0, typed.Length - 1);
            else if (!char.IsControl(key.KeyChar)) typed.Append(key.KeyChar);
        }

        Console.Error.WriteLine();
        return typed.ToString();
    }
}
