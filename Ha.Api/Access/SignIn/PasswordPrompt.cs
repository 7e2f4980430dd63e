using Ha.Core.Contracts;

namespace Ha.Api.Access.SignIn;

/// <summary>Reads a new password: twice and without echo from a terminal, otherwise as one line.</summary>
internal static class PasswordPrompt
{
    /// <summary>The password; null if the two entries differ.</summary>
    /// <param name="input">Standard input; null if it is a terminal.</param>
    public static string? Read(Stream? input, TextWriter prompts)
    {
        if (input is not null)
            return UserText.FirstLine(input) ?? throw new InvalidDataException($"{UserText.Rejection("The input")}.");
        var password = ReadHidden("New password: ", prompts);
        return ReadHidden("Repeat the password: ", prompts) == password ? password : null;
    }

    private static string ReadHidden(string prompt, TextWriter prompts)
    {
        _ = Console.KeyAvailable; // turns the echo off before the prompt appears
        prompts.Write(prompt);
        var typed = new StringBuilder();
        while (Console.ReadKey(intercept: true) is { Key: not ConsoleKey.Enter } key)
        {
            if (key.Key == ConsoleKey.Backspace) typed.Length = Math.Max(0, typed.Length - 1);
            else if (!char.IsControl(key.KeyChar)) typed.Append(key.KeyChar);
        }

        prompts.WriteLine();
        return typed.ToString();
    }
}
