using static Ha.Core.Model.SecretParameters;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>Masks header values and raw lines, which may contain credentials.</summary>
public static class ServiceMasks
{
    public static IEnumerable<string> Secrets(ServiceDefinition service) => service.RequestHeaders
        .Concat(service.ResponseHeaders).Select(static header => header.Value).OfType<string>()
        .Concat(service.FrontendLines).Concat(service.BackendLines);

    /// <summary>The service as a user without the permission <c>configure</c> sees it.</summary>
    public static ServiceDefinition Hide(ServiceDefinition service) => service with
    {
        RequestHeaders = [.. service.RequestHeaders.Select(Mask)],
        ResponseHeaders = [.. service.ResponseHeaders.Select(Mask)],
        FrontendLines = [.. service.FrontendLines.Select(static _ => Hidden)],
        BackendLines = [.. service.BackendLines.Select(static _ => Hidden)],
    };

    /// <summary>Replaces masks by the current values. A mask without a counterpart stays, and fails validation.
    /// </summary>
    public static ServiceDefinition Restore(ServiceDefinition submitted, ServiceDefinition? current) =>
        current is null ? submitted : submitted with
        {
            RequestHeaders = RestoreHeaders(submitted.RequestHeaders, current.RequestHeaders),
            ResponseHeaders = RestoreHeaders(submitted.ResponseHeaders, current.ResponseHeaders),
            FrontendLines = RestoreLines(submitted.FrontendLines, current.FrontendLines),
            BackendLines = RestoreLines(submitted.BackendLines, current.BackendLines),
        };

    private static ServiceHeader Mask(ServiceHeader header) =>
        header.Value is null ? header : header with { Value = Hidden };

    private static ImmutableArray<ServiceHeader> RestoreHeaders(
        ImmutableArray<ServiceHeader> submitted, ImmutableArray<ServiceHeader> current) =>
    [
        .. submitted.Select(header => header.Value != Hidden ? header : header with
        {
            Value = current.FirstOrDefault(known =>
                known.Name.Equals(header.Name, StringComparison.OrdinalIgnoreCase))?.Value ?? Hidden,
        }),
    ];

    private static ImmutableArray<string> RestoreLines(
        ImmutableArray<string> submitted, ImmutableArray<string> current) => submitted.Length != current.Length
        ? submitted : [.. submitted.Zip(current, static (line, known) => line == Hidden ? known : line)];
}
