using System.Reflection;
using System.Reflection.Emit;
using Ha.Simulation.World;

namespace Ha.Simulation.Tests;

/// <summary>
/// An oracle that believes the product lets a node's ignorance excuse itself. So each method that reads a node's
/// snapshot or its incident tracker is listed here, with the reason why that excuses nothing.
/// </summary>
public sealed class ProductStateTests
{
    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Instance | BindingFlags.Static;

    private static readonly string[] ClaimsUnderTest =
    [
        "LivenessChecker.WhatIsMissing", "RecordRule.Compare", "RecordRule.NoteServed", "SimulatedNode.Step",
        "SimulatedWorld.InspectViews",
    ];

    private static readonly string[] ModelsOfTheAgent =
    [
        "SimulatedClients.HasGivenUp", "SimulatedIncidents.Observe", "SimulatedIncidents.Publish",
        "SimulatedIncidents.Receive", "SimulatedIncidents.Round", "SimulatedIncidents.Start", "SimulatedProber.Round",
    ];

    private static readonly string[] ReadByOperators =
        ["SimulatedWorld.BringBack", "SimulatedWorld.Confirm", "SimulatedWorld.Describe", "SimulatedWorld.Resolve"];

    [Fact]
    public void OnlyTheListedMethods_ReadTheStateOfTheProduct()
    {
        var methods = typeof(SimulatedWorld).Assembly.GetTypes()
            .SelectMany(static type => type.GetMethods(Declared)).ToList();
        var sources = methods
            .Where(static method => NameOf(method) is "SimulatedNode.Snapshot" or "SimulatedIncidents.get_Tracker")
            .ToList();

        var readers = methods.Where(method => sources.Exists(source => Calls(method, source))).Select(NameOf);

        string[] listed = [.. ClaimsUnderTest, .. ModelsOfTheAgent, .. ReadByOperators];
        Assert.Equal(listed.Order(), readers.Distinct().Order());
    }

    private static bool Calls(MethodInfo caller, MethodInfo called)
    {
        var code = caller.GetMethodBody()?.GetILAsByteArray() ?? [];
        var token = BitConverter.GetBytes(called.MetadataToken);
        return code.AsSpan().IndexOf([(byte)OpCodes.Call.Value, .. token]) >= 0
            || code.AsSpan().IndexOf([(byte)OpCodes.Callvirt.Value, .. token]) >= 0;
    }

    // A lambda is named <Method>b__1, in a nested class, and counts as a part of that method.
    private static string NameOf(MethodInfo method)
    {
        var type = method.DeclaringType!;
        while (type.DeclaringType is { } outer) type = outer;
        return $"{type.Name}.{method.Name.TrimStart('<').Split('>')[0]}";
    }
}
