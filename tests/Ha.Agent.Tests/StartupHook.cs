using System.Reflection;
using System.Runtime.InteropServices;

/// <summary>
/// Plants a runaway in the JIT build of ha-agent for <c>MemoryCeilingTests</c>. The runtime calls this before Main, by
/// DOTNET_STARTUP_HOOKS. The runaway begins when the test writes its kind to standard input, and swallows every error.
/// </summary>
[System.Diagnostics.CodeAnalysis.SuppressMessage("Design", "CA1050", Justification = "The runtime fixes the name.")]
internal static class StartupHook
{
    // Ends a runaway that nothing limits.
    private const long MaxBytes = 256 << 20;

    private static object? kept;

    public static void Initialize() => new Thread(RunAway) { IsBackground = true }.Start();

    private static void RunAway()
    {
        var kind = Console.In.ReadLine();
        // The first call of an imported function allocates, so it may never return on a full heap.
        if (kind == "doubling, no room for imports")
            NativeLibrary.SetDllImportResolver(Assembly.GetEntryAssembly()!, NeverResolve);
        try
        {
            if (kind is "doubling" or "doubling, no room for imports")
            {
                var list = new List<long>();
                while (list.Count < MaxBytes / 8) list.Add(0);
            }
            else if (kind == "small objects")
            {
                for (var bytes = 0; bytes < MaxBytes; bytes += 32) kept = new[] { kept };
            }
            else
            {
                // Throws what Thread.Start throws on a host without a free thread, with an equally empty heap.
                kept = new long[Array.MaxLength];
            }
        }
        catch (OutOfMemoryException)
        {
            Console.Out.WriteLine("caught");
        }
    }

    private static nint NeverResolve(string library, Assembly assembly, DllImportSearchPath? path)
    {
        Thread.Sleep(Timeout.Infinite);
        return 0;
    }
}
