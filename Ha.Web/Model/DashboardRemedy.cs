using Ha.Core.Catalog;

namespace Ha.Web.Model;

/// <summary>A remedy that the dashboard can carry out, in place of the command that the cluster suggests.</summary>
/// <param name="Text">What to do.</param>
/// <param name="Page">The link to the page on which to do it.</param>
public sealed record DashboardRemedy(string Text, (string Name, string Link) Page)
{
    private static readonly (string, string) Overview = ("Overview", ""), Nodes = ("Nodes", "nodes"),
        Certificates = ("Certificates", "certificates"), Files = ("Files", "files"),
        Configuration = ("Configuration", "configuration"), Haproxy = ("HAProxy", "haproxy?only=problems");

    /// <summary>Null if the remedy needs a shell, or names no command.</summary>
    public static DashboardRemedy? Of(VerdictProblem problem) => problem.RemedyCode switch
    {
        null => null,
        ServiceFinding.NoFrontend => new("add a service", ("Add service", "services/new")),
        ServiceFinding.CertificateOrder => new("correct the cause, then renew the certificate", Certificates),
        ServiceFinding.ManagedCertificateExpiry => new("renew, replace or remove the certificate", Certificates),
        ServiceFinding.CertificateRejected => new("renew the certificate, or select another one", Servers(problem)),
        ServiceFinding.HostUncovered => new("add the name to the certificate, or select another one", Certificates),
        ServiceFinding.FileDrift or ServiceFinding.FileConflict => new("keep or discard the differing files", Files),
        ServiceFinding.FilesOutdated => new("fix the cause that the node reports", Files),
        ServiceFinding.ConfigurationConflict => new("compare the versions, and keep one", Configuration),
        ServiceFinding.RealServersDown or ServiceFinding.VirtualServerDown =>
            new("see the results of the servers' health checks", ("Services", "services")),
        var code => OfEntry(char.ToUpperInvariant(code[0]) + code[1..], problem),
    };

    private static DashboardRemedy? OfEntry(string entry, VerdictProblem problem) => entry switch
    {
        nameof(RemedyMessages.RemedyCheckServers) => new("see why the servers are down", Servers(problem)),
        nameof(RemedyMessages.RemedyEnableServer) => new("enable the server that is out of service", Servers(problem)),
        nameof(RemedyMessages.RemedyCheckNames) => new(problem.Remedy!, Servers(problem)),
        nameof(RemedyMessages.RemedyCheckApplication) when problem.Service is { } id =>
            new(problem.Remedy!, ("Request log", Url.Of("services/log", ("id", id)))),
        nameof(RemedyMessages.RemedyCheckService) =>
            new("check the service and its servers; if the port is closed on purpose, clear the failure under Nodes",
                Servers(problem)),
        nameof(RemedyMessages.RemedyCheckReceivers) => new("see the delivery errors", ("Alerts", "alerts")),
        nameof(RemedyMessages.RemedyAddResource) => new("add a resource", Configuration),
        nameof(RemedyMessages.RemedyRemoveNodeSetting) => new("remove that setting from the node", Configuration),
        nameof(RemedyMessages.RemedyChooseConfiguration) =>
            new("if they are not merged within 30 s, keep one whole version", Configuration),
        nameof(RemedyMessages.RemedySynchronizeFiles) =>
            new("make the files identical, then reload HAProxy", ("HAProxy", "haproxy")),
        nameof(RemedyMessages.RemedyBringOnline) => new("bring the node online", Nodes),
        nameof(RemedyMessages.RemedyEndMaintenance) => new("end maintenance mode when the work is done", Overview),
        nameof(RemedyMessages.RemedyFindPendingOperation) => new("see which operation is still in progress", Nodes),
        nameof(RemedyMessages.RemedyFindPlacement) => new("see why no node runs the service", Nodes),
        nameof(RemedyMessages.RemedyFixBeforeRetry) => new("fix the cause; the cluster retries automatically", Nodes),
        nameof(RemedyMessages.RemedyCleanUp) or nameof(RemedyMessages.RemedyCleanUpAfterStatus)
            or nameof(RemedyMessages.RemedyCleanUpAfterEvents) or nameof(RemedyMessages.RemedyFixServiceAndCleanUp) =>
            new("fix the cause, then clear the failure", Nodes),
        nameof(RemedyMessages.RemedyRepairAndCleanUp) =>
            new("check the service and the node's firewall, then clear the failure", Nodes),
        nameof(RemedyMessages.RemedyStopManually) =>
            new("stop the failed resource on its node, then clear the failure", Nodes),
        nameof(RemedyMessages.RemedyStopExtraInstances) =>
            new("if this persists, stop the resources on all nodes but one, then clear the failure", Nodes),
        nameof(RemedyMessages.RemedyReviewFencing) or nameof(RemedyMessages.RemedyQueryFenceDevice) =>
            new("check the fence device, and test it", Configuration),
        nameof(ArbiterMessages.RemedyCheckEtcd) => new("check etcd; the configuration warnings show the error", Nodes),
        _ => null,
    };

    private static (string, string) Servers(VerdictProblem problem) =>
        problem.Service is { } id ? ($"Service {id}", ServicePlan.PageOf(id)) : Haproxy;
}
