using Microsoft.AspNetCore.DataProtection.KeyManagement;

namespace Ha.Web.Security;

/// <summary>
/// Derives cookie names from the oldest key. Browsers scope cookies by host, not by port, so two tunneled dashboards on
/// one host need different names, while dashboards that share keys need the same.
/// </summary>
internal sealed class CookieNames
{
    private static readonly TimeSpan KeyLifetime = TimeSpan.FromDays(90);

    public CookieNames(IKeyManager keys, TimeProvider clock)
    {
        var now = clock.GetUtcNow();
        var oldest = keys.GetAllKeys().OrderBy(key => key.CreationDate).ThenBy(key => key.KeyId).FirstOrDefault()
            ?? keys.CreateNewKey(now, now + KeyLifetime);
        var suffix = oldest.KeyId.ToString("N")[..8];
        (Session, Form) = ($"ha-web-{suffix}", $"ha-web-form-{suffix}");
    }

    public string Session { get; }

    public string Form { get; }
}
