namespace Ha.Agent.Addresses.Providers;

/// <summary>One address at a cloud provider. Used only in the process of <see cref="ProviderProgram"/>.</summary>
internal interface ICloudProvider
{
    /// <param name="verify">Whether to test the permission to assign too, without changing anything.</param>
    /// <returns>The id of the instance that has the address; empty if none has.</returns>
    Task<string> ReadAsync(bool verify);

    /// <summary>Returns when the provider has moved the address to this node.</summary>
    Task AssignAsync();
}

/// <param name="code">The provider's error code; empty if it has sent none.</param>
internal sealed class ProviderException(string message, string code = "") : Exception(message)
{
    public string Code { get; } = code;
}
