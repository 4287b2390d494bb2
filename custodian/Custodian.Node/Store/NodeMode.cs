namespace Custodian.Node.Store;

/// <summary>
/// Reads from a database where its node evaluates. The value is in the header of the node's sealed secrets. The HSM authenticates it when
/// it opens them, so an edited value prevents that. No configuration can change it.
/// </summary>
internal static class NodeMode
{
    /// <summary>
    /// Reads the value before the HSM has authenticated it, because the HSM must be opened in the right mode. Returns <see
    /// cref="EvaluationMode.Hsm"/> if the file has no readable value; opening the database then reports what is wrong.
    /// </summary>
    internal static EvaluationMode Claimed(DatabaseOptions options)
    {
        try
        {
            return options.Exists() ? Claimed(NodeDatabase.ReadIdentity(options)) : EvaluationMode.Hsm;
        }
        catch (StorageException)
        {
            return EvaluationMode.Hsm;
        }
    }

    private static EvaluationMode Claimed(NodeIdentity identity) =>
        EvaluationModes.TryRead(identity.SealedSecrets.Span, out EvaluationMode mode) ? mode : EvaluationMode.Hsm;
}
