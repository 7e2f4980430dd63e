namespace Ha.Agent.Linux.Interop;

/// <summary>The system's crypt(3), with which HAProxy verifies passwords too.</summary>
internal static unsafe class Crypt
{
    /// <summary>Above the size of <c>struct crypt_data</c> in both glibc and libxcrypt.</summary>
    private const int WorkBytes = 160 << 10;

    // Red Hat has only the second by default.
    private static readonly string[] Libraries = ["libcrypt.so.1", "libcrypt.so.2"];

    /// <summary>Hashes a password with the method and salt of a setting, or of an existing hash.</summary>
    /// <exception cref="IOException">The library is missing, or rejects the setting.</exception>
    public static string Hash(string password, string setting)
    {
        var library = Libraries.Select(static name => NativeLibrary.TryLoad(name, out var handle) ? handle : 0)
            .FirstOrDefault(static handle => handle != 0);
        if (library == 0) throw new IOException($"{Libraries[0]} is not installed");
        try
        {
            var crypt = (delegate* unmanaged<byte*, byte*, byte*, nint>)NativeLibrary.GetExport(library, "crypt_r");
            fixed (byte* key = Terminated(password), salt = Terminated(setting), work = new byte[WorkBytes])
            {
                return Marshal.PtrToStringUTF8(crypt(key, salt, work)) is ['$', ..] hash
                    ? hash : throw new IOException("crypt(3) cannot hash the password");
            }
        }
        finally
        {
            NativeLibrary.Free(library);
        }
    }

    private static byte[] Terminated(string text) => Encoding.UTF8.GetBytes(text + '\0');
}
