using System.Text;
using Ha.Core.Configuration.Documents;
using Ha.Web.Client;
using Ha.Web.Model;
using static Ha.Web.Tests.SampleLoadBalancer;

namespace Ha.Web.Tests;

/// <summary>The outcome of a change whose dashboard has died, as another one reads it from an API.</summary>
public sealed class OutcomeInquiryTests : IAsyncLifetime
{
    private static readonly Fingerprints Session = new("session");

    private static readonly ServiceDefinition Blog = new()
    {
        Id = "blog", Listen = ["192.168.1.100:80"], RequestHeaders = [new() { Name = "X-Key", Value = "4711-secret" }],
    };

    private readonly string folder = Directory.CreateTempSubdirectory("ha-web-outcomes-").FullName;
    private readonly ManualTime time = new();
    private FakeApi api = default!;
    private ApiEndpoint endpoint = default!;
    private ApiReader reader = default!;

    private FakeLoadBalancer Balancer => api.Balancer;

    public async ValueTask InitializeAsync()
    {
        api = await FakeApi.StartAsync(SampleCluster.AtRest());
        endpoint = new ApiEndpoint(api.Address, CertificatePins.Load(folder, []));
        reader = new ApiReader(new(FakeApi.DefaultToken), [endpoint], () => endpoint, time);
    }

    public async ValueTask DisposeAsync()
    {
        await api.DisposeAsync();
        endpoint.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Theory]
    [InlineData(RolloutState.Succeeded, true, SubmissionState.Applied)]
    [InlineData(RolloutState.Running, true, SubmissionState.Running)]
    [InlineData(RolloutState.Rejected, false, SubmissionState.Failed)]
    [InlineData(RolloutState.RolledBack, false, SubmissionState.Failed)]
    // The remaining node gave the version, and so the rollout's id, to another change.
    [InlineData(RolloutState.Succeeded, false, SubmissionState.NotReceived)]
    public async Task KnownRollout_IsReported_IfTheStateAgrees(RolloutState state, bool exists, SubmissionState outcome)
    {
        var inquiry = Inquiry(await OfferAsync(ServicePlan.Add(Blog).Evidence) with { RolloutId = "r1" });
        Balancer.Rollout = Rollout(state, StepState.Running);
        if (exists) Store(Blog);

        Assert.Equal(outcome, await SettleAsync(inquiry));
    }

    [Fact]
    public async Task RolloutThatTheNodeNeverReceived_IsNotReceived()
    {
        var submission = await OfferAsync(ServicePlan.Add(Blog).Evidence) with { RolloutId = "r1" };
        Balancer.Rollout = new() { Id = "r1", Set = "haproxy", State = RolloutState.Running };
        Assert.Equal(SubmissionState.NotReceived, await SettleAsync(Inquiry(submission)));

        Balancer.KnowsRollout = false;
        Assert.Equal(SubmissionState.NotReceived, await SettleAsync(Inquiry(submission)));
    }

    [Fact]
    public async Task ChangeWithoutAResponse_IsAppliedOnlyOnceNothingRollsOut()
    {
        var inquiry = Inquiry(await OfferAsync(ServicePlan.Add(Blog).Evidence));
        Store(Blog);
        Balancer.Sets = [Set with { Rollout = Rollout(RolloutState.Running, StepState.Running) }];
        Assert.Equal(SubmissionState.Checking, await SettleAsync(inquiry));

        Balancer.Sets = [Set];
        Assert.Equal(SubmissionState.Applied, await SettleAsync(inquiry));
    }

    [Fact]
    public async Task ChangeThatArrivesLate_IsNotReportedAsMissing()
    {
        var inquiry = Inquiry(await OfferAsync(ServicePlan.Add(Blog).Evidence));
        Assert.Equal(SubmissionState.Checking, await AskAsync(inquiry));

        Store(Blog);
        Assert.Equal(SubmissionState.Applied, await SettleAsync(inquiry));
    }

    [Fact]
    public async Task Removal_IsJudgedByTheAbsenceOfItsObject()
    {
        var submission = await OfferAsync(ServicePlan.Remove("shop").Evidence);
        Assert.Equal(SubmissionState.NotReceived, await SettleAsync(Inquiry(submission)));

        Balancer.Services = [];
        Assert.Equal(SubmissionState.Applied, await SettleAsync(Inquiry(submission)));
    }

    [Fact]
    public async Task Configuration_IsRecognizedInItsCanonicalFormWithANewVersion()
    {
        const string Sent = """
            {"version":{"epoch":2,"update":0},"groups":[],"resourceDefaults":{"failureTimeout":"120s"},
             "resources":[{"parameters":{"password":"4711"},"type":"ocf:heartbeat:db","id":"db"}]}
            """;
        var (before, after) = (SampleConfigurations.Tree("{}"), SampleConfigurations.Tree(Sent));
        var check = new ConfigurationCheck { Remarks = [], Differences = [] };
        var plan = ConfigurationPlan.Apply("Add", "db", new(before, after, check, SampleCluster.AtRest()), "2.0");
        var inquiry = Inquiry(await OfferAsync(plan.Evidence));

        var stored = ConfigurationText.Write(SampleConfigurations.Valid(after) with { Version = new(3, 0) });
        api.Configuration = ("3.0", Encoding.UTF8.GetString(stored).Replace("4711", "***"));

        Assert.Equal(SubmissionState.Applied, await SettleAsync(inquiry));
    }

    [Fact]
    public async Task StateThatDoesNotShowTheChange_LeavesTheOutcomeUnknown()
    {
        var changedByAnother = await OfferAsync(ServicePlan.Add(Blog).Evidence);
        Store(Blog with { Hosts = ["other.example.com"] });
        var shop = Balancer.Certificates[0];
        var looksTheSame = await OfferAsync(
            CertificatePlan.Save(shop.Name, new() { Source = shop.Source }, isNew: false).Evidence);

        foreach (var submission in new[] { changedByAnother, looksTheSame, new("Reset the password") })
            Assert.Equal(SubmissionState.Unknown, await SettleAsync(Inquiry(submission)));
    }

    [Fact]
    public async Task ApiThatDoesNotAnswer_LeavesTheOutcomeUnknown()
    {
        var inquiry = Inquiry(await OfferAsync(ServicePlan.Add(Blog).Evidence));
        api.Token = "another";
        Assert.Equal(SubmissionState.Checking, await SettleAsync(inquiry));

        time.Advance(OutcomeInquiry.SilenceTimeout);
        Assert.Equal(SubmissionState.Unknown, await AskAsync(inquiry));
    }

    [Fact]
    public async Task RolloutThatNeverEnds_IsGivenUp()
    {
        var inquiry = Inquiry(new("Add") { RolloutId = "r1" });
        Balancer.Rollout = Rollout(RolloutState.Running, StepState.Running);

        time.Advance(OutcomeInquiry.Timeout);

        Assert.Equal(SubmissionState.Unknown, await AskAsync(inquiry));
    }

    [Fact]
    public async Task SealedSubmission_HasNoSecret_AndOpensOnlyUnchangedInItsSession()
    {
        var text = (await OfferAsync(ServicePlan.Add(Blog).Evidence)).Seal(Session);

        Assert.DoesNotContain("4711-secret", text);
        Assert.NotNull(Submission.Open(text, Session)?.Baseline);
        Assert.Null(Submission.Open(text, new("another session")));
        Assert.Null(Submission.Open(text.Replace("api/v1", "api/v2"), Session));
        Assert.Null(Submission.Open("", Session));
    }

    private void Store(ServiceDefinition service) => Balancer.Services = [Services[0] with { Service = service }];

    private async Task<Submission> OfferAsync(Evidence? evidence) =>
        new("Change") { RollsOut = true, Baseline = await evidence!.ReadAsync(reader, Session, default) };

    private OutcomeInquiry Inquiry(Submission submission) =>
        new(Submission.Open(submission.Seal(Session), Session)!, reader, Session, time);

    private static async Task<SubmissionState> AskAsync(OutcomeInquiry inquiry) =>
        (await inquiry.AskAsync(SampleCluster.AtRest(), default)).State;

    private Task<SubmissionState> SettleAsync(OutcomeInquiry inquiry)
    {
        time.Advance(OutcomeInquiry.SettlingTime);
        return AskAsync(inquiry);
    }
}
