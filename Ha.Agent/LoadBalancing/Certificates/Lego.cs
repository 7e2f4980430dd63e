using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Runs the ACME client lego, and waits for it on a thread of its own.</summary>
internal sealed class Lego : IAcmeClient, IDisposable
{
    // lego has shorter timeouts of its own. Some DNS providers need most of an hour to publish a record.
    private const int HttpLimitMinutes = 15, DnsLimitMinutes = 75;
    private const int LogBytes = 64 << 10;
    private static readonly TimeSpan HelpLimit = TimeSpan.FromSeconds(10), RegistrationLimit = TimeSpan.FromMinutes(3);

    private readonly CertificateSources sources;
    private readonly string directory;
    private readonly WorkerThreads thread;
    private readonly Lock gate = new();
    private volatile AcmeOrder? current;
    private volatile OrderResult? result;
    private ChildProcess? process;
    private bool isCancelled;

    /// <summary>Starts the thread, which calls <paramref name="ended"/> after each order.</summary>
    public Lego(CertificateSources sources, Action ended)
    {
        this.sources = sources;
        directory = Path.GetFullPath(Path.Join(sources.RuntimeDirectory, "acme"));
        thread = new WorkerThreads("ha-acme", 1, () =>
        {
            result = Order(current!);
            ended();
        });
    }

    public OrderResult? Result => result;

    public void Start(AcmeOrder order)
    {
        lock (gate) (current, result, isCancelled) = (order, null, false);
        thread.Offer();
    }

    public void Cancel()
    {
        lock (gate)
        {
            isCancelled = true;
            process?.Kill();
        }
    }

    public void Dispose()
    {
        Cancel();
        thread.Dispose();
    }

    private OrderResult Order(AcmeOrder order)
    {
        if (sources.FindLego() is not { } program)
            return new(null, CertificateMessages.CertificateClientMissing(sources.Node));
        try
        {
            DeleteDirectory();
            return Run(program, order);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // No failure of an order may end the agent.
            return Failed(error.Message);
        }
        finally
        {
            DeleteDirectory();
        }
    }

    private OrderResult Run(string program, AcmeOrder order)
    {
        var call = new LegoCall(order, directory, order.Record.Settings.DnsProvider == CloudflareDns.Code
            && LegoProviders.Lacks(program, CloudflareDns.Code));
        // The script of the provider "exec" also runs as root.
        var refusal = ProgramFile.Check(program)
            ?? (call.Credential("EXEC_PATH") is { } script ? ProgramFile.Check(script) : null);
        if (refusal is { } refused) return Failed(refused.Output);

        call.Prepare(sources.AgentProgram);
        if (call.BindingProgram is { } binding && Register(binding, call) is { } rejected)
            return LegoFailure.Explain(rejected, order, sources.Node);
        var errno = ChildProcess.Start(
            program, call.Arguments(), call.Variables(), out var child, excerpt: new OutputExcerpt(LogBytes));
        if (child is null) return Failed(Errno.Text(errno));
        var minutes = order.Record.Settings.Challenge == AcmeChallenge.Http ? HttpLimitMinutes : DnsLimitMinutes;
        return Wait(child, program, TimeSpan.FromMinutes(minutes)) switch
        {
            { End: ChildEnd.Exited, Code: 0 } =>
                new(CertificateBundle.FromPem(call.ReadIssued(), null, sources.Clock.GetUtcNow())),
            { End: ChildEnd.TimedOut } =>
                new(null, CertificateMessages.CertificateClientTimedOut(sources.Node, minutes)),
            { End: ChildEnd.Killed, Code: var signal } => Failed($"it was killed by signal {signal}"),
            _ when IsVersion5(program) => new(null, CertificateMessages.CertificateClientTooNew(sources.Node, program)),
            var exit => LegoFailure.Explain(exit.Output, order, sources.Node),
        };
    }

    // Returns the cause of a failure, or null.
    private string? Register(string program, LegoCall call)
    {
        var errno = ChildProcess.Start(
            program, [], call.BindingVariables(), out var child, excerpt: new OutputExcerpt(LogBytes));
        return child is null ? Errno.Text(errno) : Wait(child, program, RegistrationLimit) switch
        {
            { End: ChildEnd.Exited, Code: 0 } => null,
            { End: ChildEnd.Exited } exit => exit.Output,
            _ => "the registration of the account did not finish",
        };
    }

    // Debian's build reports no version. Version 5 has added the command migrate, and has no global --accept-tos.
    private bool IsVersion5(string program)
    {
        ChildProcess.Start(program, ["--help"], [], out var child, excerpt: new OutputExcerpt(LogBytes));
        return child is not null && Wait(child, program, HelpLimit) is { End: ChildEnd.Exited, Code: 0 } help
            && help.Output.Contains(" migrate ") && !help.Output.Contains("--accept-tos");
    }

    private ChildExit Wait(ChildProcess child, string program, TimeSpan limit)
    {
        using (child)
        {
            sources.Scripts?.Add(child.Id, program);
            lock (gate)
            {
                process = child;
                if (isCancelled) child.Kill();
            }

            var exit = child.Wait(limit);
            lock (gate) process = null;
            sources.Scripts?.Remove(child.Id);
            return exit;
        }
    }

    private OrderResult Failed(string cause) =>
        new(null, CertificateMessages.CertificateClientFailed(sources.Node, cause.TrimEnd('.')));

    private void DeleteDirectory()
    {
        if (Directory.Exists(directory)
            && FileErrors.Catch(() => Directory.Delete(directory, recursive: true)) is { } error)
            sources.Warn($"Cannot delete {directory}: {error.Message}");
    }
}
