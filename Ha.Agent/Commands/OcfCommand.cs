using Ha.Agent.Linux.Programs;
using Ha.Agent.Resources.Ocf;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>
/// <c>ha-agent ocf TYPE ACTION</c>: acts as an OCF 1.1 resource agent (provider <c>haappliance</c>) for the scripts in
/// packaging/ocf. Parameters come in <c>OCF_RESKEY_*</c>.
/// </summary>
internal static class OcfCommand
{
    /// <param name="words">Type and action. Further arguments are ignored, as the OCF API specifies.</param>
    /// <returns>An OCF exit code.</returns>
    public static int Run(IReadOnlyList<string> words, TextWriter output, TextWriter errors)
    {
        if (words is not ["vip" or "haproxy", var action, ..])
        {
            errors.WriteLine("usage: ha-agent ocf {vip|haproxy} {start|stop|monitor|reload|validate-all|meta-data}");
            return words.Count < 2 ? OcfStatus.InvalidParameters : OcfStatus.NotInstalled;
        }

        var isVip = words[0] == "vip";
        switch (action)
        {
            case "meta-data":
                output.WriteLine(isVip ? VipAgent.MetaData : HaproxyAgent.MetaData);
                return OcfStatus.Success;
            case "start" or "stop" or "monitor" or "validate-all":
            case "reload" when !isVip:
                return Report(isVip ? Vip(action) : HaproxyAgent.Run(Variable, action), errors);
            default:
                errors.WriteLine($"ocf-exit-reason:unsupported action '{action}'");
                return OcfStatus.NotImplemented;
        }
    }

    private static OperationResult Vip(string action) => VipAgent.Run(static name => Variable("OCF_RESKEY_" + name),
        action switch
        {
            "start" => OperationKind.Start,
            "stop" => OperationKind.Stop,
            "monitor" => OperationKind.Monitor,
            _ => null,
        });

    private static string Variable(string name) => Environment.GetEnvironmentVariable(name)?.Trim() ?? "";

    private static int Report(OperationResult result, TextWriter errors)
    {
        if (result.Outcome is not (OperationOutcome.Succeeded or OperationOutcome.NotRunning))
            errors.WriteLine($"ocf-exit-reason:{result.Output}");
        return OcfStatus.Of(result.Outcome);
    }
}
