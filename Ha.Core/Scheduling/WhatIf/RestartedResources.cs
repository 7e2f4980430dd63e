using Ha.Core.Configuration;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>Finds the resources that a new configuration restarts, because their type or parameters differ.</summary>
public static class RestartedResources
{
    public static IEnumerable<DocumentFinding> Find(ActiveConfiguration present, ActiveConfiguration next) =>
        from resource in next.Groups.SelectMany(static served => served.Resources)
        where present.Find(resource.Id) is { } old
            && old.Digest != resource.Digest && !old.ChangesInPlaceTo(resource)
        select new DocumentFinding(FindingSeverity.Warning, "/resources",
            next.GroupOf(resource.Id)?.FindWarmHaproxy() is null
                ? $"the change restarts {resource.Id} wherever it runs, which can interrupt its clients"
                : $"the change restarts {resource.Id} in turn, which cuts the connections that cannot move or drain",
            "apply it when that is acceptable");
}
