using Microsoft.AspNetCore.Components;

namespace Ha.Web.Components.Live;

/// <summary>A part of a <see cref="LivePage"/> that shows the cluster's state or sends commands.</summary>
public abstract class LiveComponent : ComponentBase
{
    [Parameter, EditorRequired]
    public LiveState Live { get; set; } = default!;
}
