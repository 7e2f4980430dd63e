namespace Ha.Api.Tests;

/// <summary>Classes whose tests only read from their <see cref="SharedApi"/> all get the same one.</summary>
[CollectionDefinition(Name)]
public sealed class ReadOnlyApi : ICollectionFixture<SharedApi>
{
    public const string Name = "read-only API";
}
