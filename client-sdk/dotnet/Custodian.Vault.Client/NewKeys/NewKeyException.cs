using System.Collections.ObjectModel;
using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Why the replacement of a key has stopped. More values may be added.</summary>
public enum NewKeyObstacle
{
    /// <summary>
    /// Too few nodes answer. The replacement needs all, or as many as <see cref="CustodianClientOptions.AllowPartialEnrolment"/> allows.
    /// Try again later.
    /// </summary>
    NodesMissing,

    /// <summary>
    /// The custodians already keep another key of the user. Enrol the new key beside it, with an unused number for
    /// <see cref="CustodianClient.ForRestart"/>.
    /// </summary>
    CustodiansKeepKey,

    /// <summary>
    /// The service's record does not open. Pass a spare key as <see cref="NewKeyOptions.Root"/>, and have the custodians or the user keep
    /// the new key.
    /// </summary>
    ServiceLocked,

    /// <summary>The key does not open the vault, or the file that the user has saved and picked again does not hold the new key.</summary>
    WrongKey,

    /// <summary>The step needs the user's vault, and no vault was found.</summary>
    VaultMissing,

    /// <summary>
    /// The replacement cannot be undone. The given key is the new key, or was not recovered from where it is kept, or the custodians keep a
    /// second key.
    /// </summary>
    CannotUndo,

    /// <summary>The user has not saved a key that may still be needed, or has not given up other records or recovery sheets.</summary>
    Declined,

    /// <summary>Another device has changed the key meanwhile. It may be the thief's, so the user must end their sessions again.</summary>
    Overtaken,

    /// <summary>Too few nodes have destroyed the former key. Try again when all nodes answer.</summary>
    FormerKeyStays,

    /// <summary>
    /// The key file may be left from an unfinished switch to keeping the key only in a file: the vault is still under an earlier key, and
    /// the custodians or the service still keep a key. Unlock with the key that they keep.
    /// </summary>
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

    /// <summary>Why the replacement has stopped.</summary>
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
