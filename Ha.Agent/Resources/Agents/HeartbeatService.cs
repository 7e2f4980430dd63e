using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Resources.Agents;

/// <summary>
/// Adds monitoring to <c>heartbeat:SCRIPT</c>. Heartbeat calls <c>status</c> only before a start. Here a script is
/// monitored if it implements <c>status</c> and has reported "running" after a start; otherwise it runs unmonitored,
/// with one warning. Groups on one node that name the same script share one service.
/// </summary>
/// <param name="warn">Receives the id of a resource that is not monitored, and the warning.</param>
internal sealed class HeartbeatService(
    HeartbeatScript scripts, ScriptEnvironment environment, StartedScripts started, Action<string, Message> warn)
    : IAgentClass
{
    /// <summary>Status calls after a start before the script's status is considered unusable.</summary>
    internal const int MaxStatusCalls = 3;

    /// <summary>As in Heartbeat: after this many failed stops the status decides, even if unreliable.</summary>
    internal const int MaxFailedStops = 3;

    /// <summary>A slower status call before a start is ignored.</summary>
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(20);

    public const string Advice = "make its `status` action print `running` or `stopped`";

    private HeartbeatScript Scripts { get; } = scripts;

    private StartedScripts Started { get; } = started;

    private string Node => environment.Node;

    private Action<string, Message> Warn { get; } = warn;

    public OperationResult Run(AgentCall call)
    {
        if (HeartbeatScript.Locate(environment, call.Resource.Type) is not { } path) return Scripts.Run(call);
        var service = Started.Of(call.Resource);
        lock (service.Gate)
        {
            var operation = new Operation(this, call, service, path);
            return call.Kind switch
            {
                OperationKind.Probe => operation.Probe(),
                OperationKind.Start => operation.Start(),
                OperationKind.Monitor => operation.Monitor(),
                _ => operation.Stop(),
            };
        }
    }

    private readonly record struct Operation(HeartbeatService Owner, AgentCall Call, ScriptService Service, string Path)
    {
        private string Id => Call.Resource.Id;

        private bool IsHeld => Service.Holders.Contains(Id);

        // By enabling a monitor explicitly, the operator declares the status reliable.
        private bool IsTrusted => Call.Resource.Monitors.Any(static monitor => monitor.IsWanted);

        private bool HasNoStatus =>
            !IsTrusted && !Service.HasReportedRunning && Service.Unanswered >= MaxStatusCalls;

        private bool KnowsStatus
        {
            get
            {
                if (IsTrusted) return true;
                var written = File.GetLastWriteTimeUtc(Path);
                if (Service.Text is not { } text || text.Written != written)
                    Service.Text = text = (written, ScriptText.ImplementsStatus(Path));
                return text.KnowsStatus;
            }
        }

        public OperationResult Probe()
        {
            if (Call.FormerId.Length > 0 && Service.Holders.Contains(Call.FormerId)) TakeOver();
            // Such a script may act on any call, so its status is queried only once, before the start.
            if (!KnowsStatus && !IsHeld)
                return new(OperationOutcome.NotRunning, "The agent has not started the service.");
            if (IsHeld && (!KnowsStatus || HasNoStatus)) return Unwatched();
            var response = Owner.Scripts.Run(Call);
            if (!response.WaitsFor.IsNone || response.Outcome == OperationOutcome.NotInstalled) return response;
            if (response.Outcome == OperationOutcome.Succeeded)
            {
                if (!IsHeld && Service.HolderBeside(Id) is { } other)
                    return new(OperationOutcome.NotRunning, $"The service is running on this node for {other}.");
                Service.HasReportedRunning = true;
                Hold();
                return response;
            }

            if (IsHeld) Release();
            return response.Outcome == OperationOutcome.TimedOut
                ? new(OperationOutcome.NotRunning, response.Output) : response;
        }

        public OperationResult Start()
        {
            var other = Service.HolderBeside(Id);
            if (other is not null || !KnowsStatus)
            {
                var before = other is not null && !KnowsStatus ? OperationResult.Succeeded() : QueryStatus();
                if (!before.WaitsFor.IsNone) return before;
                if (before.Outcome == OperationOutcome.Succeeded)
                {
                    Hold();
                    if (!KnowsStatus) Unwatched();
                    return OperationResult.Succeeded(other is null
                        ? $"The service was already running, so the start was skipped; output: {before.Output}"
                        : $"The service is already running on this node for {other}.");
                }
            }

            var result = Owner.Scripts.Run(Call);
            if (result.Outcome != OperationOutcome.Succeeded) return result;
            (Service.StartedAt, Service.Unanswered, Service.HasReportedSinceStart) =
                (Stopwatch.GetTimestamp(), 0, false);
            Hold();
            if (!KnowsStatus) Unwatched();
            return result;
        }

        public OperationResult Monitor()
        {
            if (!KnowsStatus || HasNoStatus) return Unwatched();
            var response = Owner.Scripts.Run(Call);
            if (response.Outcome == OperationOutcome.Succeeded)
            {
                if (!Service.HasReportedRunning) Believe();
                Service.HasReportedSinceStart = true;
                return response;
            }

            if (IsTrusted || !response.WaitsFor.IsNone || response.Outcome == OperationOutcome.NotInstalled)
                return response;
            // A service that was slow to become ready once will be slow after the next start too.
            if (Service.HasReportedRunning && (Service.HasReportedSinceStart || Service.Age / 2 >= Service.ReadyAfter))
                return response;
            if (!Service.HasReportedRunning && ++Service.Unanswered == MaxStatusCalls) Owner.Started.Save();
            return HasNoStatus ? Unwatched()
                : OperationResult.Succeeded($"The script does not report `running` yet; output: {response.Output}");
        }

        public OperationResult Stop()
        {
            if (Service.HolderBeside(Id) is { } other)
            {
                Release();
                return OperationResult.Succeeded($"The service keeps running on this node for {other}.");
            }

            var result = Owner.Scripts.Run(Call);
            if (result.Outcome == OperationOutcome.Failed && result.WaitsFor.IsNone
                && ++Service.FailedStops >= MaxFailedStops
                && !IsTrusted && QueryStatus().Outcome == OperationOutcome.NotRunning)
            {
                result = OperationResult.Succeeded($"{result.Output} The script does not report `running`, "
                    + "so the service counts as stopped, as in Heartbeat.");
            }

            if (result.Outcome != OperationOutcome.Succeeded) return result;
            Service.FailedStops = 0;
            Release();
            return result;
        }

        private OperationResult QueryStatus()
        {
            var request = Call.Part(OperationKind.Probe, StatusTimeout);
            var response = Owner.Scripts.Run(request);
            if (request.Program is { } program) Call.Ran(program);
            return response;
        }

        private void Believe()
        {
            Service.HasReportedRunning = true;
            if (Service.StartedAt != 0) Service.ReadyAfter = Service.Age;
            Owner.Started.SetUnmonitored(Id, null);
            Owner.Started.Save();
        }

        private void Hold()
        {
            Service.Holders = Service.Holders.Add(Id);
            Owner.Started.Save();
        }

        // The resource's id has changed since its start.
        private void TakeOver()
        {
            Service.Holders = Service.Holders.Remove(Call.FormerId);
            Owner.Started.SetUnmonitored(Call.FormerId, null);
            Hold();
        }

        private void Release()
        {
            Service.Holders = Service.Holders.Remove(Id);
            Owner.Started.SetUnmonitored(Id, null);
            Owner.Started.Save();
        }

        private OperationResult Unwatched()
        {
            var message = ResourceMessages.ResourceNotMonitored(Id, Owner.Node, Path);
            if (Owner.Started.SetUnmonitored(Id, message)) Owner.Warn(Id, message);
            return OperationResult.Succeeded("The service is not monitored: its script does not report its status.");
        }
    }
}
