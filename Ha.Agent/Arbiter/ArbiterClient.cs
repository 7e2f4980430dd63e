using System.Text.Json;
using Ha.Agent.Loop;

namespace Ha.Agent.Arbiter;

/// <summary>
/// The process that speaks to etcd: TLS, JSON of others and their memory stay out of the agent. The agent starts it
/// with its settings on standard input, and asks and hears over the socket that is its standard output.
/// </summary>
internal static class ArbiterClient
{
    /// <summary>The verb of <c>ha-agent</c>.</summary>
    public const string Verb = "arbiter-client";

    private const int MaxSettingsLength = 64 * 1024;
    private const int MaxRounds = 8;

    // What an answer needs on its way after a wait for the end of somebody's lease.
    private static readonly TimeSpan Reserve = TimeSpan.FromMilliseconds(200);

    /// <summary>Answers until the agent is gone; the result is the exit code.</summary>
    public static int Run(TextWriter errors)
    {
        ArbiterSystem.GiveUpPrivileges();
        if (ReadSettings() is not { } settings)
        {
            errors.WriteLine($"ha-agent {Verb}: internal command; the agent runs it with settings on standard input");
            return Hosting.ExitCode.Usage;
        }

        using var gateway = new EtcdGateway(settings);
        var grant = new EtcdGrant(gateway, settings.Place);
        var register = new GrantRegister(settings, Guid.NewGuid().ToString("N"));
        using var dialog = new ArbiterDialog(ArbiterDialog.ClientEnd);
        while (dialog.Receive(ArbiterJson.Default.ArbiterQuestion) is { } question)
        {
            var until = LoopClocks.Monotonic + TimeSpan.FromMilliseconds(question.WithinMs);
            if (!dialog.Send(Answer(question, grant, register, until), ArbiterJson.Default.ArbiterReply)) break;
            if (question.Verb == ArbiterVerb.Take) Compact(grant, until);
        }

        return Hosting.ExitCode.Done;
    }

    /// <summary>Answers one question.</summary>
    internal static ArbiterReply Answer(
        ArbiterQuestion question, EtcdGrant grant, GrantRegister register, MonotonicTime until)
    {
        try
        {
            // Whoever has the grant renews it without looking first: somebody else's write would keep its own out.
            var found = question.Verb == ArbiterVerb.Take && register.IsMine(grant.Known)
                ? grant.Known : grant.Read(until);
            for (var round = 0; round < MaxRounds; round++)
            {
                var step = register.Decide(
                    found, question.Verb, LoopClocks.Monotonic, DateTimeOffset.UtcNow.ToUnixTimeSeconds());
                if (step.Write is { } next)
                {
                    if (grant.Replace(next, until)) return Reply(question, step.Grant, next);
                    found = grant.Known;
                }
                else if (question.Verb == ArbiterVerb.Take && step.FreeAt + Reserve < until)
                {
                    var left = step.FreeAt - LoopClocks.Monotonic;
                    if (left > TimeSpan.Zero) Thread.Sleep(left + TimeSpan.FromMilliseconds(1));
                    found = grant.Read(until);
                }
                else
                {
                    return Reply(question, step.Grant, found);
                }
            }

            return new(question.Number, ArbiterGrant.Unknown) { Problem = "too many concurrent writes to the grant" };
        }
        catch (EtcdException e)
        {
            grant.Forget();
            return new(question.Number, ArbiterGrant.Unknown) { Problem = e.Message, CannotRun = e.CannotRun };
        }
    }

    private static ArbiterReply Reply(ArbiterQuestion question, ArbiterGrant granted, GrantRecord? record) =>
        new(question.Number, granted)
        {
            Epoch = record?.Epoch ?? 0, Revision = record?.Revision ?? 0, Holder = record?.Holder,
        };

    private static void Compact(EtcdGrant grant, MonotonicTime until)
    {
        try
        {
            grant.CompactWhenDue(until);
        }
        catch (EtcdException)
        {
            // A user of etcd who may not compact it has an administrator who does; it is tried again in an hour.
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
