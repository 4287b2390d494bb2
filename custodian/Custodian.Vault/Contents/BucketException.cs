namespace Custodian.Vault.Service.Contents;

/// <summary>A failure of the bucket. The message names the setting to check, and has no secret.</summary>
/// <param name="isAway">Whether the store did not answer, or failed. Otherwise it refuses, and waiting does not help.</param>
internal sealed class BucketException(string message, bool isAway = false) : IOException(message)
{
    internal bool IsAway => isAway;
}
