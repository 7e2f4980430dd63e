namespace Ha.Agent.Linux.Hosting;

/// <summary>For file access that may fail: a full or read-only disk, or a process that has exited.</summary>
internal static class FileErrors
{
    /// <returns>The error, or null if the access succeeded.</returns>
    public static Exception? Catch(Action access)
    {
        try
        {
            access();
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return error;
        }
    }

    public static void Ignore(Action access) => Catch(access);

    public static T? OrDefault<T>(Func<T> read)
    {
        T? value = default;
        Ignore(() => value = read());
        return value;
    }
}
