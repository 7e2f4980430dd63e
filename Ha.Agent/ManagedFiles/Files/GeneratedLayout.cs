namespace Ha.Agent.ManagedFiles.Files;

/// <summary>The paths of the files that the cluster generates for one HAProxy.</summary>
/// <param name="Directory">For example <c>/etc/haproxy/ha-appliance</c>. HAProxy loads its .cfg files.</param>
internal sealed record GeneratedLayout(string Directory)
{
    public const string DirectoryName = "ha-appliance";

    public const string BlockSettingName = "ha-blocks.cfg";

    /// <summary>The configuration that is rendered from the <c>services</c> section.</summary>
    public string ServicesFile => Path.Join(Directory, "services.cfg");

    /// <summary>Passes the states of servers to the next worker. Each node writes its own, outside the set.</summary>
    public string ServerStateFile => Path.Join(Directory, "server-state");

    /// <summary>The blocked clients. Each node writes its own, in a directory that no search of files watches.
    /// </summary>
    public string BlockMapFile => Path.Join(Directory, "blocks", "clients.map");

    /// <summary>Gives HAProxy that path. By its name, it is parsed before the services.</summary>
    public string BlockSettingFile => Path.Join(Directory, BlockSettingName);

    public string TicketKeysFile => Path.Join(Directory, "ticket-keys");

    public string CertificateDirectory => Path.Join(Directory, "certs");

    public string AcmeDirectory => Path.Join(Directory, "acme");

    /// <summary>Contains only the thumbprint of the ACME account key, which is not secret.</summary>
    public string ThumbprintFile => Path.Join(AcmeDirectory, "thumbprint");

    /// <summary>The layout for an HAProxy's main file. Several instances may share a directory.</summary>
    public static GeneratedLayout Beside(string mainFile)
    {
        var parent = Path.GetDirectoryName(mainFile);
        // /etc/ha-appliance has the cluster's own settings.
        return new(Path.Join(parent, Path.GetFileName(mainFile) == "haproxy.cfg" && parent != "/etc"
            ? DirectoryName : $"{DirectoryName}-{Path.GetFileNameWithoutExtension(mainFile)}"));
    }

    /// <summary>The chain and key of a managed certificate.</summary>
    public string Certificate(string name) => Path.Join(CertificateDirectory, name + ".pem");

    public bool Contains(string path) => path.StartsWith(Directory + "/", StringComparison.Ordinal);
}

/// <param name="IsSecret">Whether it is write-only.</param>
internal sealed record GeneratedFile(string Path, byte[] Content, bool IsSecret)
{
    /// <summary>The permissions in octal; null: those that <see cref="IsSecret"/> implies.</summary>
    public string? Mode { get; init; }
}
