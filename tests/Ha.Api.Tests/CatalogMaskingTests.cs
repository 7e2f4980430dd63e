using System.Reflection;
using Ha.Api.Access.Masking;
using Ha.Core.Catalog;
using Ha.Core.Masking;

namespace Ha.Api.Tests;

/// <summary>
/// The API finds a quotation by the words that introduce it. These tests fail if a reworded message loses those words.
/// </summary>
public sealed class CatalogMaskingTests
{
    private const string Canary = "kanarValue";

    private static readonly SecretMask Mask = new(["kanarKnown"], ["s1"], ScriptIds.None, isComplete: true);

    /// <summary>The entries that quote the output of a process, or the text that a health check expects.</summary>
    private static IEnumerable<MethodInfo> QuotingEntries => typeof(Message).Assembly.GetExportedTypes()
        .Where(static type => type.Namespace == typeof(Message).Namespace
            && type.Name.EndsWith("Messages", StringComparison.Ordinal))
        .SelectMany(static type => type.GetMethods(BindingFlags.Public | BindingFlags.Static))
        .Where(static entry => entry.GetParameters().Any(IsQuotation));

    [Fact]
    public void EveryQuotationOfTheCatalog_IsMaskedInTheMessageAndInTheData()
    {
        var quoting = QuotingEntries.SelectMany(Variants).Where(static message => HasCanary(message.Text)).ToList();

        Assert.Contains(quoting, static message => message.Is(nameof(CheckResultMessages.ExecCheckExited)));
        Assert.DoesNotContain(quoting.Select(static message => Describe(Mask.Apply(Event(message)))), HasCanary);
    }

    [Fact]
    public void QuotedConfiguration_IsMaskedInAlertsToo()
    {
        var invalid = HaproxyFileMessages.HaproxyValidationFailed("/etc/haproxy/haproxy.cfg", Canary).Text;
        Message[] messages =
        [
            ServiceMessages.ServiceConfigurationInvalid("web", "s1", invalid),
            HaproxyFileMessages.HaproxyAutomaticReloadFailed(
                "web", "s1", HaproxyFileMessages.HaproxyReloadSkipped(invalid).Text),
            HaproxyFileMessages.HaproxyValidationCondition("/etc/haproxy/haproxy.cfg", Canary).Description,
            HaproxyFileMessages.HaproxyStartFailed(Canary),
            HaproxyFileMessages.HaproxyReloadSkipped(Canary),
            HaproxyFileMessages.HaproxyReloadFailed(Canary),
            Failed(CheckResultMessages.FileCheckTextMissing("/run/ready", Canary)),
            Failed(CheckResultMessages.HttpCheckTextMissing(CheckResultMessages.HttpCheckStatus(200, "OK"), Canary)),
        ];

        Assert.All(messages, static message => Assert.True(HasCanary(message.Text), message.Text));
        Assert.DoesNotContain(messages.Select(static message => Describe(Mask.ForAlert(Event(message)))), HasCanary);
    }

    [Fact]
    public void RejectedReload_KeepsFileAndLine()
    {
        var invalid = HaproxyFileMessages.HaproxyValidationFailed("/a.cfg", $"parsing [/a.cfg:5] : {Canary}");

        Assert.EndsWith("[/a.cfg:5] : ***", Mask.Text(HaproxyFileMessages.HaproxyReloadSkipped(invalid.Text).Text),
            StringComparison.Ordinal);
    }

    [Fact]
    public void ShortenedProbeResult_HasItsLastWordMasked()
    {
        var message = HealthCheckMessages.HealthCheckChanged(
            "web", "s1", HealthCheckMessages.HealthCheckFailed(3, "login with kanarKno..."));

        Assert.EndsWith("login with ***...", Mask.Text(message.Text), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("the start failed; output: ")]
    [InlineData("The start failed. Output: ")]
    [InlineData("pgsql start exited with 1 (failed): ")]
    [InlineData("pgsql was ended by signal 9: ")]
    [InlineData("all its processes were killed: ")]
    [InlineData("it was killed: ")]
    [InlineData("its exit code is lost: ")]
    [InlineData("it said: ")]
    [InlineData("its monitor found it not running: ")]
    [InlineData("db is degraded: ")]
    [InlineData("/a.cfg is refused by haproxy -c: ")]
    [InlineData("a configuration that passes its check: ")]
    [InlineData("HAProxy was not reloaded and goes on as it was: ")]
    public void GenericIntroductions_AndThoseOfOlderVersions_AreMasked(string introduction) =>
        Assert.Equal(introduction + "***", Mask.Text($"{introduction}{Canary}. And more."));

    [Theory]
    [InlineData("s2: ")]
    [InlineData("s2: [/etc/haproxy/haproxy.cfg:31] ")]
    public void HaproxysErrorInAFailedChangeOfServices_IsMaskedInAlerts(string origin)
    {
        var output = $"{origin}unknown stats parameter 'admin:Tr0ub4dor-9'";

        foreach (var message in (Message[])
        [
            CommandResultMessages.CommandFailed("change", ChangeMessages.ChangeRejected(output)),
            CommandResultMessages.CommandFailed("change", ChangeMessages.ChangeRolledBack(output)),
        ])
        {
            var alert = Mask.ForAlert(Event(message));
            Assert.EndsWith($"{origin}***", alert.Sentence, StringComparison.Ordinal);
            Assert.DoesNotContain(alert.Data.Values, static fact => fact.Contains("Tr0ub4dor"));
        }
    }

    [Fact]
    public void Facts_AreMaskedLikeTheMessage_AndKeepTheCodeAndNames()
    {
        var message =
            HaproxyFileMessages.HaproxyFileIgnored("db::root::kanarId", "s1", "/etc/kanarKnown", "/etc/a.cfg");

        foreach (var masked in new[] { Mask.Apply(Event(message)), Mask.ForAlert(Event(message)) })
        {
            Assert.False(HasCanary(Describe(masked)), Describe(masked));
            Assert.Equal((message.Code, "s1", "db::***"),
                (masked.Fact(Message.CodeKey), masked.Fact("node"), masked.Fact("resource")));
        }
    }

    [Fact]
    public void FactsWithinAQuotation_AreMasked()
    {
        var nested = CheckResultMessages.DnsCheckWrongAddress(Canary, ["kanarOne", "kanarTwo"], "kanarThree");
        var happened = Event(nested) with { Sentence = $"/resources/0/parameters/host: {nested}" };

        Assert.False(HasCanary(Describe(Mask.Apply(happened))), Describe(Mask.Apply(happened)));
    }

    private static bool IsQuotation(ParameterInfo parameter) =>
        parameter.ParameterType == typeof(string) && (parameter.Name == "output"
            || (parameter.Name == "expected" && parameter.Member.DeclaringType == typeof(CheckResultMessages)));

    // The first sample of each parameter, then each other sample in turn.
    private static IEnumerable<Message> Variants(MethodInfo entry)
    {
        var samples = entry.GetParameters().Select(Samples).ToArray();
        var first = samples.Select(static values => values[0]).ToArray();
        return samples.SelectMany((values, i) => values.Select(value =>
            entry.Invoke(null, [.. first[..i], value, .. first[(i + 1)..]]) switch
            {
                TransitionCause cause => cause.Description,
                WaitCondition condition => condition.Description,
                var result => (Message)result!,
            }));
    }

    private static object?[] Samples(ParameterInfo parameter)
    {
        if (IsQuotation(parameter)) return [Canary];
        var values = Samples(Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType);
        return new NullabilityInfoContext().Create(parameter).ReadState == NullabilityState.Nullable
            ? [.. values, null] : values;
    }

    private static object?[] Samples(Type type)
    {
        var nested = CheckResultMessages.TcpCheckConnected();
        return type switch
        {
            _ when type == typeof(string) => ["sample"],
            _ when type == typeof(bool) => [false, true],
            _ when type == typeof(IReadOnlyList<string>) => [(string[])["first", "second"]],
            _ when type == typeof(Message) => [nested],
            _ when type == typeof(IReadOnlyList<Message>) => [(Message[])[nested]],
            _ when type == typeof(TransitionCause) => [new TransitionCause(CauseKind.Command, "", nested)],
            _ when type == typeof(WaitCondition) => [new WaitCondition(WaitKind.File, "", nested)],
            { IsEnum: true } => [.. Enum.GetValues(type).Cast<object>()],
            { IsPrimitive: true } => [Convert.ChangeType(3, type, null), Convert.ChangeType(0, type, null)],
            _ => [Activator.CreateInstance(type)],
        };
    }

    private static Message Failed(Message result) =>
        HealthCheckMessages.HealthCheckChanged("web", "s1", HealthCheckMessages.HealthCheckFailed(3, result.Text));

    private static ClusterEvent Event(Message message) =>
        Sample.Event(1, EventKind.CheckFailed, text: message.Text) with { Data = message.ToEventData(null) };

    private static string Describe(ClusterEvent happened) => $"{happened.Sentence} {string.Join(' ', happened.Data)}";

    private static bool HasCanary(string text) => text.Contains(CanaryCluster.Marker, StringComparison.Ordinal);
}
