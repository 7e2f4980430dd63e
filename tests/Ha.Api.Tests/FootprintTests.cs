using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;

namespace Ha.Api.Tests;

/// <summary>Costly parts that ordinary requests must not load.</summary>
[Collection(ReadOnlyApi.Name)]
public sealed class FootprintTests(SharedApi shared)
{
    [Fact]
    public void DataProtection_IsNotRegistered() => Assert.Null(shared.Api.Parts.GetService<IDataProtectionProvider>());
}
