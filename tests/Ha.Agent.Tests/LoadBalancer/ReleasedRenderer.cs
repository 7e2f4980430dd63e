using System.Collections.Immutable;
using System.Diagnostics;
using System.Runtime.Loader;
using System.Text.Json;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Tests;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The services' renderer of a release, built from the repository's history.</summary>
internal sealed class ReleasedRenderer
{
    private readonly Type[] types;

    public ReleasedRenderer(string commit)
    {
        using var build = Process.Start("bash", [Path.Join(Repository.Root, "tests/releases/core.sh"), commit]);
        build.WaitForExit();
        Assert.Equal(0, build.ExitCode);
        types = new AssemblyLoadContext(commit)
            .LoadFromAssemblyPath(Path.Join(Repository.Root, $"artifacts/releases/core-{commit}/Ha.Core.dll"))
            .GetExportedTypes();
    }

    /// <summary>The text of <c>services.cfg</c>, and the files that it loads.</summary>
    public (string Text, IReadOnlyDictionary<string, string> Files) Render(
        ImmutableArray<ServiceDefinition> services, RenderContext context)
    {
        var render = Find(nameof(ServiceRenderer)).GetMethod(nameof(ServiceRenderer.Render))!;
        var released = Activator.CreateInstance(
            Find(nameof(RenderContext)), context.Directory, context.CertificatePath, context.ServerStateFile)!;
        foreach (var property in released.GetType().GetProperties().Where(static property => property.CanWrite
            && property.Name != nameof(RenderContext.CertificatePath)))
        {
            property.SetValue(released,
                Convert(typeof(RenderContext).GetProperty(property.Name)!.GetValue(context), property.PropertyType));
        }

        dynamic rendered = render.Invoke(null, [Convert(services, render.GetParameters()[0].ParameterType), released])!;
        return ((string)rendered.ToText(), (IReadOnlyDictionary<string, string>)rendered.Files);
    }

    private static object? Convert(object? value, Type type) =>
        JsonSerializer.Deserialize(JsonSerializer.Serialize(value), type);

    private Type Find(string name) => types.Single(type => type.Name == name);
}
