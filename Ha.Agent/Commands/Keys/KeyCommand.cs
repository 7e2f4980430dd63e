using System.Net.Security;
using System.Security.Authentication;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands.Keys;

/// <summary>
/// <c>ha-agent key renew</c>: rotates the cluster key without interrupting heartbeats. One node creates the key and
/// coordinates the stages; the operator runs a command on each other node to follow it.
/// </summary>
internal sealed class KeyCommand(AgentPaths paths)
{
    private readonly NodeFiles files = new(paths);

    /// <param name="from">The node that makes the key; null: this one.</param>
    public static int Run(AgentPaths paths, string? from, int port)
    {
        try
        {
            if (!RestartCommand.IsPossible)
            {
                throw new SetupException("this node's agent is not run by systemd, so it cannot reload its keys. "
                    + "Change the key manually (docs/reference/node-configuration.md, authkeys)");
            }

            if (RestartCommand.FindStandstill(paths) is { } problem)
                throw new SetupException($"a new key needs a restart, but {problem.Text}");
            var command = new KeyCommand(paths);
            if (from is null) command.Renew(port);
            else command.Follow(from, port);
            return ExitCode.Done;
        }
        catch (Exception e) when (e is SetupException or StateException or SocketException or IOException
            or AuthenticationException or JsonException or InvalidDataException)
        {
            Console.Error.WriteLine($"ha-agent: {e.Message}");
            return ExitCode.Failed;
        }
    }

    private void Renew(int port)
    {
        var others = Others();
        var texts = AuthKeysText.Renew(files.Read("authkeys"))
            ?? throw new SetupException("authkeys is full (15 keys). Remove the keys that no node signs with");
        var code = JoinCode.New();
        using var meeting = new KeyRendezvous(code);
        if (others.Count > 0) Invite(meeting, code, others, port);
        var lines = meeting.Await(others, Invitation.Lifetime, Console.Out.WriteLine);
        try
        {
            Change(lines, texts.Known, atOnce: false);
            Console.Out.WriteLine("1 of 3: every node accepts the new key");
            // Nodes that sign with a secret reject crc, so in that case all must switch at once.
            Change(lines, texts.Used, texts.IsFromCrc);
            Console.Out.WriteLine("2 of 3: every node signs with it");
            Change(lines, texts.Alone, atOnce: false);
            foreach (var line in lines) line.End();
            Console.Out.WriteLine("3 of 3: the old key is removed");
        }
        catch (Exception e) when (e is SetupException or IOException)
        {
            var problem =
                $"{e.Message}. Heartbeats are not affected. Fix the cause, then run: ha-agent key renew";
            foreach (var line in lines) line.Abort(problem);
            throw new SetupException(problem);
        }
    }

    private List<string> Others()
    {
        var nodes = ControlClient.ReadSnapshot(paths).Nodes;
        if (nodes.FirstOrDefault(static peer => peer.State != NodeState.Online) is { } away)
        {
            throw new SetupException($"{away.Name} is not online and would be locked out by the new key. "
                + $"Start it, or remove it from the cluster (ha-agent node remove {away.Name})");
        }

        if (nodes.FirstOrDefault(static peer => peer.Product == NodeProduct.Heartbeat) is { } old)
        {
            throw new SetupException($"{old.Name} runs Heartbeat, which lacks sha256. Change the key manually "
                + "(docs/reference/node-configuration.md, authkeys), with sha1");
        }

        return [.. nodes.Where(static peer => !peer.IsLocal).Select(static peer => peer.Name)];
    }

    private void Invite(KeyRendezvous meeting, JoinCode code, List<string> others, int port)
    {
        var peer = ClusterTexts.UcastAddresses(files.Read("ha.cf")).FirstOrDefault() ?? others[0];
        var address = IPAddress.TryParse(peer, out var known) ? known : HostNetwork.Resolve(peer);
        var own = address is null ? null : HostNetwork.RouteTo(address).Own;
        meeting.Open(own ?? IPAddress.Any, port);
        var otherPort = port == Invitation.Port ? "" : $" --port {port}";
        Console.Out.WriteLine($"Run this line on {string.Join(" and on ", others)}:");
        Console.Out.WriteLine();
        Console.Out.WriteLine($"    ha-agent key renew --from {own?.ToString() ?? files.Node}{otherPort}");
        Console.Out.WriteLine();
        Console.Out.WriteLine($"It prompts for this code, valid for {ValueText.Duration(Invitation.Lifetime)}: {code}");
    }

    // One node at a time, this one last. Each rejoins before the next one changes.
    private void Change(IReadOnlyList<KeyRotationChannel> lines, string text, bool atOnce)
    {
        var authKeys = Encoding.Latin1.GetBytes(text);
        foreach (var line in lines)
        {
            line.SendKeys(authKeys);
            if (!atOnce) line.AwaitChange();
        }

        if (ApplyKeys(authKeys) is { } refusal) throw new SetupException(refusal);
        if (!atOnce) return;
        foreach (var line in lines) line.AwaitChange();
    }

    private void Follow(string host, int port)
    {
        var code = JoinCode.Read(SetupQuestions.Code())
            ?? throw new SetupException("the code is mistyped: expected five groups of five letters and digits");
        using var client = new TcpClient();
        client.Connect(host, port);
        // The others change one after the other meanwhile.
        client.ReceiveTimeout = (int)Invitation.Lifetime.TotalMilliseconds;
        using var line = Greet(client, host, code);
        Console.Out.WriteLine($"Fetching the keys from {host}");
        while (line.ReceiveKeys() is { } authKeys)
        {
            var refusal = ApplyKeys(authKeys);
            line.Respond(refusal);
            if (refusal is not null) throw new SetupException(refusal);
        }

        Console.Out.WriteLine("The new key is active");
    }

    private KeyRotationChannel Greet(TcpClient client, string host, JoinCode code)
    {
        // Any certificate is accepted, because the proofs authenticate it.
        var tls = new SslStream(client.GetStream(), leaveInnerStreamOpen: false,
            static (_, certificate, _, _) => certificate is not null);
        tls.AuthenticateAsClient(new SslClientAuthenticationOptions
        {
            TargetHost = SetupCertificates.InvitationName, EnabledSslProtocols = SslProtocols.Tls13,
        });
        var hash = tls.RemoteCertificate!.GetCertHash(HashAlgorithmName.SHA256);
        var request = new JoinApplication(files.Node,
            code.Proof(JoinRole.Joining, hash, Encoding.UTF8.GetBytes(files.Node)));
        JoinMessages.Write(tls, JsonSerializer.SerializeToUtf8Bytes(request, JoinMessages.Default.JoinApplication));
        return new KeyRotationChannel(tls, code, hash, host);
    }

    // Returns the error, or null once the agent runs with these keys.
    private string? ApplyKeys(byte[] authKeys)
    {
        try
        {
            var change = new FileChange(paths, files.Node, "authkeys", Encoding.Latin1.GetString(authKeys));
            var reading = change.Check();
            if (reading.Configuration is null)
            {
                return "its configuration would be invalid with the new authkeys: "
                    + reading.Findings.First(static finding => finding.Severity == FindingSeverity.Error);
            }

            change.Write();
            return RestartCommand.Run(paths) == ExitCode.Done ? null
                : $"the agent of {files.Node} did not load the new authkeys; see: journalctl -u ha-agent";
        }
        catch (StateException e)
        {
            return e.Message;
        }
    }
}
