using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// The lines of a backend that translate between the scheme and port of a site and those of its servers. They name no
/// server, so that one can be added without a reload.
/// </summary>
internal sealed class OriginLines(ServiceBackend backend, HaproxyWriter output)
{
    private const string Host = RequestLogFormat.HostVariable;
    private const string Destination = "req.fhdr(destination)";

    private readonly ServiceDefinition service = backend.Settings;

    private bool IsTls => !service.Certificates.IsEmpty;

    public void Write(ServedPorts served)
    {
        if (service.RestorePath == false || service.Servers.IsEmpty) return;
        // Otherwise the frontend has set it.
        if (service.RequestLog == RequestLogMode.Off) output.Line(RequestLogFormat.KeepHost);
        if (IsTls && service.Servers.All(static server => server.Tls is null or ServerTls.Off)) WriteDestination();
        WriteLocation(served);
    }

    // To Apache and nginx, a URL with another scheme than their own is on another server.
    private void WriteDestination() => output.Line(@"http-request replace-header Destination '^https(.*)' 'http\1'"
        + If("{ method MOVE COPY }", $"{{ {Destination},field(3,/),strcmp({Host}) eq 0 }}"));

    // A redirect to port 443, or to one that serves the name, is intended. Its correction could loop.
    private void WriteLocation(ServedPorts served)
    {
        var kept = service.Servers.Select(static server => HostPort.Parse(server.Address).Port)
            .Append(ServiceListener.HttpPort).Where(port => served.Includes(service, port))
            .Append(ServiceListener.HttpsPort).Distinct().Order().ToList();
        var wrong = $@"https?://\k<name>:(?!({string.Join('|', kept)})\b)\k<server>";
        // A server behind TLS repeats the requested host with its own scheme.
        if (IsTls) wrong += $@"|http://\k<name>{(kept.Contains(ServiceListener.HttpPort) ? "(?=:)" : "")}\k<port>";
        output.Line($"http-response set-var-fmt(txn.ha_moved) '%[bc_dst_port] %[var({Host})] %[res.fhdr(location)]' "
            + "if { status 201 301:303 307 308 }");
        var scheme = service.PlainHttp == true ? "%[ssl_fc,iif(https,http)]" : IsTls ? "https" : "http";
        output.Line($"http-response set-header Location '{scheme}://%[var({Host})]"
            + """%[res.fhdr(location),regsub("^[^/]*//[^/?#]*",)]' if { var(txn.ha_moved) -i -m reg """
            + $@"'^(?<server>\d+) (?<name>[-\w.]+|\[[\da-f:.]+\])(?<port>:\d+|) ({wrong})([/?#]|$)' }}");
    }
}
