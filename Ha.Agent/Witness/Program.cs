using System.CommandLine;
using System.Net.Sockets;
using Ha.Agent.Commands;
using Ha.Agent.Commands.Witness;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.Node.Loop;
using Ha.Agent.Safety.Witness;
using Ha.Core.Configuration;

var port = Symbols.Valued<ushort>("--port", "N", "Listen on this UDP port");
port.DefaultValueFactory = static _ => WitnessSetup.Port;
var directory = WitnessVerbs.DirectoryOption();
var command = new RootCommand("Run the witness until it receives SIGTERM. 'ha-agent witness' manages its clusters")
{
    port, directory,
};
command.SetAction(line => Serve(line.GetValue(port), new(line.GetRequiredValue(directory))));
return UsageErrors.InvokeOrReport(command.Parse(args, OptionValues.Syntax), args, "ha-witness");

static int Serve(int port, WitnessDirectory directory)
{
    // A full journal or a closed pipe must not end the service.
    var log = new LenientWriter(Console.Error);
    using var socket = Listen(port, log);
    if (socket is null) return ExitCode.Failed;
    var records = new WitnessRecords(directory, log.WriteLine);
    records.Scan(LoopClocks.Monotonic);
    log.WriteLine($"The witness listens on UDP port {socket.Port}.");
    if (SystemdNotice.Send("READY=1") is { } problem) log.WriteLine(problem);
    var buffer = new byte[WitnessPacket.Length + 1];
    Func<Span<byte>, bool> respond = datagram => records.Handle(datagram, LoopClocks.Monotonic);
    while (true) socket.Serve(buffer, respond);
}

static ResponderSocket? Listen(int port, TextWriter log)
{
    try
    {
        return new(port);
    }
    catch (SocketException error)
    {
        log.WriteLine($"ha-witness: cannot open UDP port {port}: {error.Message}; choose another with --port");
        return null;
    }
}
