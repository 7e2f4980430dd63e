using Ha.Api.Access.Audit;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Access.SignIn;

internal static class UserParts
{
    public static void AddTo(IServiceCollection parts)
    {
        parts.AddSingleton<UserStore>().AddSingleton<AuditLog>();
        parts.AddSingleton<AuditStore>().AddSingleton<AuditExchange>().AddRunning<AuditReplication>();
        parts.AddRunning<UserReplicator>();
        parts.AddRunning<SignOutStore>().AddRunning<AccountStore>().AddRunning<ProviderStore>();
        parts.AddSingleton<Sessions>().AddSingleton<Administrators>().AddRunning<ProviderSessionStore>();
        parts.AddDatabase<AuditContext>("audit.db", AuditMigrations.All);
    }
}
