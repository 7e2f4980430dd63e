using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Server.Circuits;

namespace Ha.Web.Security;

/// <summary>An open page never resends its cookie, so each circuit event checks that the session is valid.</summary>
internal sealed class SessionCircuit(AuthenticationStateProvider signedIn, ClusterSignOuts signOuts, TimeProvider time)
    : CircuitHandler
{
    public override async Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        var user = (await signedIn.GetAuthenticationStateAsync()).User;
        if (user.Identity is { IsAuthenticated: true })
        {
            signOuts.Open(circuit, user);
            await signOuts.CheckAsync(user);
        }
    }

    public override Task OnCircuitClosedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        signOuts.Close(circuit);
        return Task.CompletedTask;
    }

    public override Func<CircuitInboundActivityContext, Task> CreateInboundActivityHandler(
        Func<CircuitInboundActivityContext, Task> next) => async activity =>
    {
        var user = (await signedIn.GetAuthenticationStateAsync()).User;
        if (user.Identity is not { IsAuthenticated: true } || !Session.HasEnded(user, time.GetUtcNow()))
            await next(activity);
    };
}
