using Custodian.Client.Operations;

namespace Custodian.Client.Recovery;

/// <summary>Compares a secret with the one that has opened a record. It asks no node, so it costs no attempt.</summary>
internal static class SecretComparison
{
    /// <summary>Whether the secret, with or without its byte-order mark, has opened the recovered record.</summary>
    internal static async Task<bool> HasOpenedAsync(
        Operation operation,
        RecoverResult recovered,
        SecretBytes utf8,
        CancellationToken cancellation
    )
    {
        using SecretBytes? unmarked = SecretWithByteOrderMark.WithoutMark(utf8);
        return (unmarked is not null && await MatchesAsync(unmarked).ConfigureAwait(false))
            || await MatchesAsync(utf8).ConfigureAwait(false);

        async Task<bool> MatchesAsync(SecretBytes secret)
        {
            using SecretBytes stretched = await RecoveryFlow
                .StretchAsync(operation, secret, recovered.Header.Kdf, cancellation)
                .ConfigureAwait(false);
            return stretched.FixedTimeEquals(recovered.Stretched);
        }
    }
}
