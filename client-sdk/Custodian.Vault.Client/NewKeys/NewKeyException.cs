using System.Collections.ObjectModel;
using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Why a walk does not go on. More may be added.</summary>
public enum NewKeyObstacle
{
    /// <summary>It needs every node, or as many as <see cref="CustodianClientOptions.AllowPartialEnrolment"/> says. Go on later.</summary>
    NodesMissing,

    /// <summary>The custodians keep another key. Move to them, under a free number of <see cref="CustodianClient.ForRestart"/>.</summary>
    CustodiansKeepKey,

    /// <summary>
    /// The service's record does not open. Pass a spare key as <see cref="NewKeyOptions.Root"/>, and name another level.
    /// </summary>
    ServiceLocked,

    /// <summary>The key does not open the vault, or the file that came back is not the new key.</summary>
    WrongKey,

    /// <summary>The walk needs a vault, and finds none.</summary>
    VaultMissing,

    /// <summary>The root is the new one, or did not come back from where it is kept, or the custodians keep a second one.</summary>
    CannotUndo,

    /// <summary>The user has not saved a key that may still be needed, or has not given up other records or recovery sheets.</summary>
    Declined,

    /// <summary>Another device has changed the key meanwhile. It may be the thief's, so the user must end their sessions again.</summary>
    Overtaken,

    /// <summary>Too few nodes have destroyed the former key. Go on when all answer.</summary>
    FormerKeyStays,

    /// <summary>The vault is from before this key file, and the custodians or the service still keep a key. Unlock with that key.</summary>
    AbandonedKeyFile,
}

/// <summary>
/// The replacement of a key cannot continue. Nothing is lost. Other failures of nodes and vault are a <see cref="CustodyException"/> or a
/// <see cref="VaultException"/>, as always.
/// </summary>
public sealed class NewKeyException : Exception
{
    internal NewKeyException(NewKeyObstacle obstacle, CustodyException? cause = null)
        : base(Explain(obstacle), cause) => (Obstacle, Nodes) = (obstacle, cause?.Nodes ?? ReadOnlyDictionary<NodeId, NodeOutcome>.Empty);

    /// <summary>What is in the way.</summary>
    public NewKeyObstacle Obstacle { get; }

    /// <summary>The outcome at each node, if nodes caused the failure; else empty.</summary>
    public IReadOnlyDictionary<NodeId, NodeOutcome> Nodes { get; internal init; }

    private static string Explain(NewKeyObstacle obstacle) =>
        obstacle switch
        {
            NewKeyObstacle.NodesMissing => "the walk needs nodes that do not answer",
            NewKeyObstacle.CustodiansKeepKey => "the custodians keep another key of this user",
            NewKeyObstacle.ServiceLocked => "the service's record does not open; name another holder for the new key",
            NewKeyObstacle.WrongKey => "this is not the key that the walk needs",
            NewKeyObstacle.VaultMissing => "the walk needs the user's vault, and finds none",
            NewKeyObstacle.CannotUndo => "the walk cannot be undone with this key; finish it, or begin again",
            NewKeyObstacle.Declined => "the user has not agreed that a key is destroyed",
            NewKeyObstacle.Overtaken => "another device has changed the key meanwhile",
            NewKeyObstacle.AbandonedKeyFile =>
                "the custodians or the service still keep a key, so this key file may be from an abandoned move",
            _ => "the nodes may still keep the former key",
        };
}
