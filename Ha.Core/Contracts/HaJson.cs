namespace Ha.Core.Contracts;

/// <summary>
/// Source-generated JSON of everything that leaves a process: camelCase names, enums as camelCase words, no nulls.
/// Control socket, journal, REST, SignalR and webhooks all use it, so that one shape has one spelling.
/// </summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(CamelCaseEnumConverter<NodeState>), typeof(CamelCaseEnumConverter<NodeMode>),
        typeof(CamelCaseEnumConverter<NodeProduct>), typeof(CamelCaseEnumConverter<LinkState>),
        typeof(CamelCaseEnumConverter<GroupState>), typeof(CamelCaseEnumConverter<ResourceState>),
        typeof(CamelCaseEnumConverter<OperationKind>), typeof(CamelCaseEnumConverter<OperationOutcome>),
        typeof(CamelCaseEnumConverter<CommandState>), typeof(CamelCaseEnumConverter<StepState>),
        typeof(CamelCaseEnumConverter<CommandKind>), typeof(CamelCaseEnumConverter<GroupSet>),
        typeof(CamelCaseEnumConverter<RejectionCode>), typeof(CamelCaseEnumConverter<EventSeverity>),
        typeof(CamelCaseEnumConverter<EventKind>), typeof(CamelCaseEnumConverter<ControlMethod>),
        typeof(CamelCaseEnumConverter<HaproxyServerState>), typeof(CamelCaseEnumConverter<HaproxyServerAdmin>),
        typeof(CamelCaseEnumConverter<CheckState>), typeof(CamelCaseEnumConverter<FenceAction>),
        typeof(CamelCaseEnumConverter<FenceOutcome>), typeof(CamelCaseEnumConverter<Contracts.FencePhase>),
        typeof(CamelCaseEnumConverter<Contracts.FenceReason>), typeof(CamelCaseEnumConverter<PingState>),
        typeof(CamelCaseEnumConverter<NodeLoss>), typeof(CamelCaseEnumConverter<VerdictLevel>),
        typeof(CamelCaseEnumConverter<AuthorityObstacle>),
        typeof(CamelCaseEnumConverter<VerdictAction>), typeof(CamelCaseEnumConverter<Contracts.ServiceEffect>),
        typeof(CamelCaseEnumConverter<Contracts.NodePresence>),
        typeof(CamelCaseEnumConverter<Right>), typeof(CamelCaseEnumConverter<DeliveryState>),
        typeof(CamelCaseEnumConverter<SettingSource>), typeof(CamelCaseEnumConverter<MailTlsMode>),
        typeof(CamelCaseEnumConverter<DeadMansSwitchState>),
        typeof(CamelCaseEnumConverter<WebhookState>), typeof(CamelCaseEnumConverter<OutboxReach>),
        typeof(CamelCaseEnumConverter<WebhookContent>),
        typeof(CamelCaseEnumConverter<WebhookFormat>), typeof(CamelCaseEnumConverter<DrillKind>),
        typeof(CamelCaseEnumConverter<DrillStep>), typeof(CamelCaseEnumConverter<IncidentKind>)])]
[JsonSerializable(typeof(ClusterSnapshot))]
[JsonSerializable(typeof(ImmutableArray<EmptyBackend>))]
[JsonSerializable(typeof(Page<Incident>))]
[JsonSerializable(typeof(Availability))]
[JsonSerializable(typeof(StatisticsReport))]
[JsonSerializable(typeof(OwnerHistory))]
[JsonSerializable(typeof(Page<StatisticsSubject>))]
[JsonSerializable(typeof(ClusterEvent))]
[JsonSerializable(typeof(HaproxyOverview))]
[JsonSerializable(typeof(JournalEntry))]
[JsonSerializable(typeof(CommandSnapshot))]
[JsonSerializable(typeof(ConfigurationView))]
[JsonSerializable(typeof(Contracts.ClusterIntents))]
[JsonSerializable(typeof(ImmutableArray<ConfigurationView>))]
[JsonSerializable(typeof(ImmutableArray<ConfigurationDifference>))]
[JsonSerializable(typeof(ImmutableArray<ObjectConflict>))]
[JsonSerializable(typeof(HaproxyStatus))]
[JsonSerializable(typeof(ImmutableArray<HaproxyStatus>))]
[JsonSerializable(typeof(ImmutableArray<CheckSnapshot>))]
[JsonSerializable(typeof(ImmutableArray<FenceDeviceState>))]
[JsonSerializable(typeof(FencingSnapshot))]
[JsonSerializable(typeof(FenceRequest))]
[JsonSerializable(typeof(FenceDeviceTest))]
[JsonSerializable(typeof(Page<InstalledAgent>))]
[JsonSerializable(typeof(OffConfirmation))]
[JsonSerializable(typeof(StartAloneRequest))]
[JsonSerializable(typeof(Page<FenceDeviceState>))]
[JsonSerializable(typeof(ImmutableArray<ResourceResults>))]
[JsonSerializable(typeof(JitterReport))]
[JsonSerializable(typeof(DrillMessage))]
[JsonSerializable(typeof(Page<DrillReport>))]
[JsonSerializable(typeof(NpmConversion))]
[JsonSerializable(typeof(ControlRequest))]
[JsonSerializable(typeof(ControlReply))]
[JsonSerializable(typeof(ControlPush))]
[JsonSerializable(typeof(ClusterSituation))]
[JsonSerializable(typeof(LiveSign))]
[JsonSerializable(typeof(Problem))]
[JsonSerializable(typeof(ClusterVerdict))]
[JsonSerializable(typeof(ModeChange))]
[JsonSerializable(typeof(Caller))]
[JsonSerializable(typeof(WebhookSettings))]
[JsonSerializable(typeof(AlertSettingsOverview))]
[JsonSerializable(typeof(UrlSetting))]
[JsonSerializable(typeof(PersonSettings))]
[JsonSerializable(typeof(Page<Person>))]
[JsonSerializable(typeof(Page<UserAccount>))]
[JsonSerializable(typeof(NewAccount))]
[JsonSerializable(typeof(AccountSettings))]
[JsonSerializable(typeof(Page<Webhook>))]
[JsonSerializable(typeof(Page<WebhookStatus>))]
[JsonSerializable(typeof(WebhookTestResult))]
[JsonSerializable(typeof(Page<AuditEntry>))]
[JsonSerializable(typeof(MaintenanceChange))]
[JsonSerializable(typeof(TakeoverRequest))]
[JsonSerializable(typeof(CleanupRequest))]
[JsonSerializable(typeof(ServerStateChange))]
[JsonSerializable(typeof(RollBackRequest))]
[JsonSerializable(typeof(SimulationRequest))]
[JsonSerializable(typeof(Simulation))]
[JsonSerializable(typeof(ConfigurationCheck))]
[JsonSerializable(typeof(Page<ConfigurationView>))]
[JsonSerializable(typeof(Page<ChangeRecord>))]
[JsonSerializable(typeof(ImmutableArray<ChangeRecord>))]
[JsonSerializable(typeof(Page<ConfigurationDifference>))]
[JsonSerializable(typeof(Page<ObjectConflict>))]
[JsonSerializable(typeof(ResolveRequest))]
[JsonSerializable(typeof(HaproxyServer))]
[JsonSerializable(typeof(Page<HaproxyFrontend>))]
[JsonSerializable(typeof(Page<HaproxyBackend>))]
[JsonSerializable(typeof(Page<ClusterEvent>))]
[JsonSerializable(typeof(Page<NodeSnapshot>))]
[JsonSerializable(typeof(Page<GroupSnapshot>))]
[JsonSerializable(typeof(Page<VipStatus>))]
[JsonSerializable(typeof(Page<CommandSnapshot>))]
[JsonSerializable(typeof(Page<ResourceResult>))]
[JsonSerializable(typeof(Page<FileSet>))]
[JsonSerializable(typeof(Page<FileSetVersion>))]
[JsonSerializable(typeof(Page<FileDifference>))]
[JsonSerializable(typeof(FileChangeRequest))]
[JsonSerializable(typeof(FileValidation))]
[JsonSerializable(typeof(Page<ServiceStatus>))]
[JsonSerializable(typeof(Page<AccessListStatus>))]
[JsonSerializable(typeof(Page<VirtualServerStatus>))]
[JsonSerializable(typeof(Page<ServiceTemplate>))]
[JsonSerializable(typeof(Page<ManagedCertificate>))]
[JsonSerializable(typeof(DashboardCertificate))]
[JsonSerializable(typeof(Page<DnsProvider>))]
[JsonSerializable(typeof(ApplianceCall))]
[JsonSerializable(typeof(ApplianceAnswer))]
[JsonSerializable(typeof(Page<UrlRoute>))]
[JsonSerializable(typeof(SentUrlTest))]
[JsonSerializable(typeof(Page<ServiceTrend>))]
[JsonSerializable(typeof(Page<Silence>))]
[JsonSerializable(typeof(SilenceRequest))]
[JsonSerializable(typeof(AcknowledgementRequest))]
[JsonSerializable(typeof(AcknowledgeFindingsRequest))]
[JsonSerializable(typeof(DoctorReport))]
[JsonSerializable(typeof(RebootRequest))]
[JsonSerializable(typeof(HostUsage))]
[JsonSerializable(typeof(RequestLogMessage))]
[JsonSerializable(typeof(ServerStateRequest))]
[JsonSerializable(typeof(ServerStateResponse))]
public sealed partial class HaJson : JsonSerializerContext;

/// <summary>Writes an enum as a camelCase word; an unknown word is an error, a number is refused.</summary>
/// <typeparam name="TEnum">The enum.</typeparam>
public sealed class CamelCaseEnumConverter<TEnum>()
    : JsonStringEnumConverter<TEnum>(System.Text.Json.JsonNamingPolicy.CamelCase, allowIntegerValues: false)
    where TEnum : struct, Enum;
