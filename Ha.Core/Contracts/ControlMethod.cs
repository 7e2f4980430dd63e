namespace Ha.Core.Contracts;

/// <summary>What a client can ask on the control socket.</summary>
public enum ControlMethod
{
    /// <summary>The present snapshot → <see cref="ControlReply.Snapshot"/>.</summary>
    Snapshot = 0,

    /// <summary>
    /// Events after <see cref="ControlRequest.After"/>, oldest first → <see cref="ControlReply.Entries"/>.
    /// </summary>
    Events = 1,

    /// <summary>
    /// From now on push snapshots and alive signs, and all events after <see cref="ControlRequest.After"/> in order
    /// without a gap (null: only new ones) → an empty reply, then pushes. Once per connection.
    /// </summary>
    Subscribe = 2,

    /// <summary>Carry out <see cref="ControlRequest.Command"/> → <see cref="ControlReply.Answer"/>.</summary>
    Command = 3,

    /// <summary>What decisions are made from → <see cref="ControlReply.Situation"/>.</summary>
    Situation = 4,

    /// <summary>
    /// One version of the cluster configuration → <see cref="ControlReply.Configuration"/>.
    /// </summary>
    Configuration = 5,

    /// <summary>All kept versions without their texts, newest first → <see cref="ControlReply.History"/>.</summary>
    ConfigurationHistory = 6,

    /// <summary>What differs between two versions → <see cref="ControlReply.Differences"/>.</summary>
    ConfigurationDifferences = 7,

    /// <summary>
    /// The current status of each local HAProxy resource, sorted by id → <see cref="ControlReply.Haproxy"/>.
    /// </summary>
    Haproxy = 8,

    /// <summary>
    /// Reloads the local HAProxy resource <see cref="ControlRequest.Resource"/> after validating its configuration,
    /// without dropping a connection → an empty reply when it is done.
    /// </summary>
    HaproxyReload = 9,

    /// <summary>
    /// The last results of the resource <see cref="ControlRequest.Resource"/> on this node (an empty answer when there
    /// are none); without one the last result of each resource, in the order of their ids →
    /// <see cref="ControlReply.Results"/>.
    /// </summary>
    Results = 10,

    /// <summary>
    /// Ask each fence device of the node <see cref="ControlRequest.Node"/> from here how that node is; takes as long as
    /// the devices do → <see cref="ControlReply.Power"/>, empty when none has a plug for it.
    /// </summary>
    Power = 11,

    /// <summary>
    /// Hand <see cref="ControlRequest.Message"/> to the subscribers of the other nodes' sockets → an empty reply.
    /// Delivery is not acknowledged, and a message to an unreachable node is lost.
    /// </summary>
    [JsonStringEnumMemberName("tell")]
    SendToPeers = 12,

    /// <summary>The heartbeat jitter that this node has measured → <see cref="ControlReply.Jitter"/>.</summary>
    Jitter = 13,

    /// <summary>
    /// Begin the drill <see cref="ControlRequest.Drill"/> → <see cref="ControlReply.Drill"/>, or
    /// <see cref="ControlReply.Answer"/> with a refusal. It ends with the event <see cref="EventKind.DrillEnded"/>.
    /// </summary>
    Drill = 14,

    /// <summary>
    /// Write a backup, encrypted as <see cref="ControlRequest.Backup"/> says → <see cref="ControlReply.Backup"/>,
    /// within <see cref="BackupRequest.TimeLimit"/>.
    /// </summary>
    Backup = 15,

    /// <summary>The caller kills the agent next: lengthen the deadtime and the leases for its restart.</summary>
    PrepareRestart = 16,

    /// <summary>The incidents that the agent retains → <see cref="ControlReply.Incidents"/>.</summary>
    Incidents = 17,

    /// <summary>ha-api reports its <see cref="ControlRequest.AlertSender"/> → an empty reply.</summary>
    AlertSender = 18,

    /// <summary><see cref="ControlRequest.Files"/> → files, a rollout or a rejection.</summary>
    Files = 19,

    /// <summary><see cref="ControlRequest.Services"/> → services, a preview, a rollout or a rejection.</summary>
    Services = 20,

    /// <summary><see cref="ControlRequest.Certificates"/> → certificates, a rollout or a rejection.</summary>
    Certificates = 21,

    /// <summary>Traffic and heartbeat counters → <see cref="ControlReply.Counters"/>, within 4 seconds.</summary>
    Counters = 22,

    /// <summary>Write a support bundle → <see cref="ControlReply.Backup"/>, within the time of a backup.</summary>
    SupportBundle = 23,

    /// <summary>
    /// The installed OCF agents → <see cref="ControlReply.Agents"/>. With <see cref="ControlRequest.Agent"/>, its
    /// metadata → <see cref="ControlReply.Agent"/> or a rejection.
    /// </summary>
    ResourceAgents = 24,

    /// <summary>The same for fence agents.</summary>
    FenceAgents = 25,

    /// <summary>
    /// Query the status of each plug of <see cref="ControlRequest.Device"/> → <see cref="ControlReply.Power"/> or a
    /// rejection, within <see cref="FenceDeviceTest.TimeLimit"/>.
    /// </summary>
    TestFenceDevice = 26,

    /// <summary>The objects that wait for an operator's choice → <see cref="ControlReply.Conflicts"/>.</summary>
    ConfigurationConflicts = 27,

    /// <summary>The text of each HAProxy's configuration → <see cref="ControlReply.HaproxyTexts"/>.</summary>
    HaproxyTexts = 28,

    /// <summary>Validates the configuration of a command on all nodes, and responds with its rejection.</summary>
    CheckConfiguration = 29,

    /// <summary><see cref="ControlRequest.Appliance"/> → an export, the result of applying, or a rejection.</summary>
    Appliance = 30,

    /// <summary><see cref="ControlRequest.Settings"/> → the settings, a change, its preview, or a rejection.</summary>
    Settings = 31,

    /// <summary>Sends <see cref="ControlRequest.UrlTest"/> → <see cref="ControlReply.SentUrlTest"/>.</summary>
    SendUrlTest = 32,

    /// <summary>The latest changes by users, newest first → <see cref="ControlReply.Changes"/>.</summary>
    Changes = 33,

    /// <summary><see cref="ControlRequest.Blocks"/> → blocks, the outcome of their change, or a rejection.</summary>
    Blocks = 34,

    /// <summary>As <see cref="Services"/>, with a limit. An agent that does not know limits rejects it.</summary>
    LimitedServices = 35,

    /// <summary><see cref="ControlRequest.Npm"/> → <see cref="ControlReply.Backup"/>, a file with the result.</summary>
    ImportNpm = 36,
}
