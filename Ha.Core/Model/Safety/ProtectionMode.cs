namespace Ha.Core.Model.Safety;

/// <summary>What decides which node serves when the nodes lose contact. The first value that applies counts.</summary>
public enum ProtectionMode
{
    SingleNode = 0,

    /// <summary>Three or more nodes. All later values describe a pair.</summary>
    Quorum = 1,

    Fencing = 2,

    /// <summary>A witness or etcd.</summary>
    Arbiter = 3,

    Watchdog = 4,

    Votes = 5,

    /// <summary>A node that reaches no ping node does not serve.</summary>
    Veto = 6,

    /// <summary>Both nodes serve.</summary>
    Unprotected = 7,
}
