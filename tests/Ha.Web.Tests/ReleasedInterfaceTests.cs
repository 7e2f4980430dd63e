using System.Reflection;
using Ha.Tests;
using Microsoft.AspNetCore.Components;

namespace Ha.Web.Tests;

/// <summary>Everything that ha-web offered in a release is still there.</summary>
public sealed class ReleasedInterfaceTests
{
    [Fact]
    public void Pages_KeepTheirRoutes() => ReleasedInterface.AssertKept("pages", typeof(WebOptions).Assembly.GetTypes()
        .SelectMany(static type => type.GetCustomAttributes<RouteAttribute>()).Select(static route => route.Template));

    [Fact]
    public void CommandLine_KeepsItsFlags()
    {
        string[] flags = ["--api", "--api-fingerprint", "--state-dir", "--urls", "--Section:Key"];

        ReleasedInterface.AssertKept("ha-web", flags.Where(static flag => WebOptions.UnknownArguments([flag]).IsEmpty)
            .Select(static flag => $"ha-web {flag}"));
    }
}
