using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>
/// The client of etcd or the witness, a separate process so that TLS, foreign JSON and their memory stay out of the
/// agent. It reads its settings from standard input and exchanges messages over the socket on its standard output.
/// </summary>
internal static class ArbiterClient
{
    public const string Verb = "arbiter-client";

    private const int MaxSettingsLength = 64 * 1024;
    private const int MaxRounds = 8;

    // Time left for the reply after waiting for another node's lease to expire.
    private static readonly TimeSpan Reserve = TimeSpan.FromMilliseconds(200);

    /// <summary>Serves requests until the agent exits, and returns the exit code.</summary>
    public static int Run(TextWriter errors)
    {
        Privileges.Drop();
        if (ReadSettings() is not { } settings)
        {
            errors.WriteLine($"ha-agent {Verb}: internal command; the agent runs it with settings on standard input");
            return ExitCode.Usage;
        }

        using var gateway = new EtcdGateway(settings);
        using var witness = settings.WitnessKey is not { } key ? null
            : new WitnessClient(HostPort.Parse(settings.Endpoints[0]), Convert.FromHexString(key), settings.IsProbe);
        IGrantStore grant = witness is null ? new EtcdGrant(gateway, settings.Place) : new WitnessGrant(witness);
        var register = new GrantRegister(settings, Guid.NewGuid().ToString("N"));
        using var dialog = new ArbiterChannel(ArbiterChannel.ClientEnd);
        while (dialog.Receive(ArbiterJson.Default.ArbiterRequest) is { } request)
        {
            var until = LoopClocks.Monotonic + TimeSpan.FromMilliseconds(request.WithinMs);
            if (!dialog.Send(Respond(request, grant, register, until), ArbiterJson.Default.ArbiterReply)) break;
            if (request.Verb == ArbiterVerb.Take && grant is EtcdGrant etcd) Compact(etcd, until);
        }

        return ExitCode.Done;
    }

    internal static ArbiterReply Respond(
        ArbiterRequest request, IGrantStore grant, GrantRegister register, MonotonicTime until)
    {
        try
        {
            // A takeover needs a read and a write, so a standby's read shows a working witness only in half the time.
            var readBy = request.Verb == ArbiterVerb.GiveBack && grant is WitnessGrant
                ? until - ((until - LoopClocks.Monotonic) / 2) : until;
            // The holder renews without reading first: its conditional write fails if another node has written.
            var found = request.Verb == ArbiterVerb.Take && register.IsMine(grant.Known)
                ? grant.Known : grant.Read(readBy);
            for (var round = 0; round < MaxRounds; round++)
            {
                var step = register.Decide(
                    found, request.Verb, LoopClocks.Monotonic, DateTimeOffset.UtcNow.ToUnixTimeSeconds(),
                    request.Uplink);
                if (step.Write is { } next)
                {
                    if (grant.Replace(next, until)) return Reply(request, step.Grant, next);
                    found = grant.Known;
                }
                else if (request.Verb == ArbiterVerb.Take && step.FreeAt + Reserve < until)
                {
                    var left = step.FreeAt - LoopClocks.Monotonic;
                    if (left > TimeSpan.Zero) Thread.Sleep(left + TimeSpan.FromMilliseconds(1));
                    found = grant.Read(until);
                }
                else
                {
                    return Reply(request, step.Grant, found);
                }
            }

            return new(request.Number, ArbiterGrant.Unknown) { Problem = "too many concurrent writes to the grant" };
        }
        catch (ArbiterException e)
        {
            grant.Forget();
            return new(request.Number, ArbiterGrant.Unknown) { Problem = e.Message, CannotRun = e.CannotRun };
        }
    }

    private static ArbiterReply Reply(ArbiterRequest request, ArbiterGrant granted, GrantRecord? record) =>
        new(request.Number, granted)
        {
            Epoch = record?.Epoch ?? 0, Revision = record?.Revision ?? 0, Holder = record?.Holder,
            IsClaimed = granted == ArbiterGrant.Mine && record?.Claimed == true,
        };

    private static void Compact(EtcdGrant grant, MonotonicTime until)
    {
        try
        {
            grant.CompactWhenDue(until);
        }
        catch (ArbiterException)
        {
            // If this etcd user may not compact, an administrator does. Retried in an hour.
        }
    }

    private static ArbiterSettings? ReadSettings()
    {
        var buffer = new byte[MaxSettingsLength];
        try
        {
            using var input = Console.OpenStandardInput();
            var length = input.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
            return JsonSerializer.Deserialize(buffer.AsSpan(0, length), ArbiterJson.Default.ArbiterSettings);
        }
        catch (Exception e) when (e is JsonException or IOException)
        {
            return null;
        }
    }
}
