using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;

namespace Ha.Agent.Safety.Arbiter;

internal sealed record ArbiterProgram(string Path, params string[] Arguments)
{
    /// <summary>This executable, run as the arbiter client.</summary>
    public static ArbiterProgram Own { get; } = new(Environment.ProcessPath!, ArbiterClient.Verb);
}

/// <summary>The running client. It belongs to one thread, and dies when that thread exits.</summary>
internal sealed unsafe class ArbiterProcess : IDisposable
{
    /// <summary>Ten times what the client needs. A leaking client dies at this limit.</summary>
    private const long MaxMemoryBytes = 512L * 1024 * 1024;

    private const int MaxComplaintLength = 500;

    // The agent's own allocation budget of 32 MB would stay resident in the client too.
    private static readonly string[] Variables =
        ["PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LANG=C", "HOME=/root", "DOTNET_GCgen0size=100000"];

    private readonly int process;
    private int errors;

    private ArbiterProcess(int process, int dialog, int errors)
    {
        this.process = process;
        this.errors = errors;
        Dialog = new ArbiterChannel(dialog);
    }

    public ArbiterChannel Dialog { get; }

    /// <summary>Returns null and sets <c>problem</c> if the client cannot start.</summary>
    public static ArbiterProcess? Start(ArbiterProgram program, ArbiterSettings settings, out string problem)
    {
        var words = stackalloc int[2];
        var started = 0;
        var errno = ArbiterSystem.OpenPair(out var own, out var other);
        if (errno == Errno.None && Libc.Pipe(words, Libc.CloseOnExec | Libc.NonBlocking) != 0)
        {
            errno = Marshal.GetLastPInvokeError();
            _ = Libc.Close(own);
            _ = Libc.Close(other);
        }
        else if (errno == Errno.None)
        {
            errno = Spawn(program, settings, other, words[1], out started);
            _ = Libc.Close(other);
            _ = Libc.Close(words[1]);
            if (errno != Errno.None)
            {
                _ = Libc.Close(own);
                _ = Libc.Close(words[0]);
            }
        }

        problem = errno == Errno.None ? "" : $"{program.Path} could not be started: {Errno.Text(errno)}";
        if (errno != Errno.None) return null;
        RealTime.RemoveShield(started);
        ArbiterSystem.LimitMemory(started, MaxMemoryBytes);
        return new ArbiterProcess(started, own, words[0]);
    }

    /// <summary>Kills the client and returns its error output.</summary>
    public string End()
    {
        if (errors < 0) return "";
        _ = Libc.Kill(-process, Libc.SignalKill);
        int status;
        while (Libc.WaitProcess(process, &status, 0) < 0 && Marshal.GetLastPInvokeError() == Errno.Interrupted)
        {
        }

        var buffer = stackalloc byte[MaxComplaintLength];
        var length = Libc.Read(errors, buffer, MaxComplaintLength);
        _ = Libc.Close(errors);
        errors = -1;
        Dialog.Dispose();
        return length <= 0 ? "" : OutputText.OneLine(Encoding.UTF8.GetString(buffer, (int)length));
    }

    public void Dispose() => End();

    private static int Spawn(
        ArbiterProgram program, ArbiterSettings settings, int output, int errors, out int process)
    {
        process = 0;
        try
        {
            using var input = ProgramInput.Of(JsonSerializer.Serialize(settings, ArbiterJson.Default.ArbiterSettings));
            return SpawnRequest.Start(program.Path, program.Arguments, Variables, output, errors, out process, input);
        }
        catch (IOException lack)
        {
            return lack.HResult;
        }
    }
}
