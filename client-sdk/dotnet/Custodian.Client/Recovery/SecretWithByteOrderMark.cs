namespace Custodian.Client.Recovery;

/// <summary>
/// A secret that begins with U+FEFF, the byte-order mark that text editors write at the start of a file. Some records were enrolled with
/// the mark as a part of their secret. Nobody can type that, so the secret is first tried without it.
/// </summary>
internal static class SecretWithByteOrderMark
{
    // Extra time to wait after a node's delay, because the clocks of node and device run at slightly different speeds.
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(1);

    private static ReadOnlySpan<byte> Mark => "\uFEFF"u8;

    /// <summary>
    /// The secret without leading byte-order marks, for the caller to dispose. Null if it has no such prefix, or consists of nothing else.
    /// </summary>
    internal static SecretBytes? WithoutMark(SecretBytes utf8)
    {
        ReadOnlySpan<byte> rest = utf8.Span;
        while (rest.StartsWith(Mark))
        {
            rest = rest[Mark.Length..];
        }

        return rest.Length == utf8.Length || rest.IsEmpty ? null : new SecretBytes(rest);
    }

    /// <summary>
    /// Whether a secret that was wrong without its byte-order mark is tried again with it. The app's callback decides, or else
    /// <see cref="ByteOrderMarkPolicy"/>.
    /// </summary>
    internal static ValueTask<bool> MayBeTriedAsync(
        CustodianClientOptions options,
        WrongSecretException wrong,
        CancellationToken cancellation
    ) => options.TryByteOrderMark?.Invoke(wrong, cancellation) ?? ValueTask.FromResult(wrong.AllowsSecondReading);

    /// <summary>Waits until the delay after a wrong secret is over, so that the nodes accept another attempt.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal static Task DelayAsync(CustodianClientOptions options, WrongSecretException wrong, CancellationToken cancellation) =>
        wrong.Delay is { } delay && delay > TimeSpan.Zero
            ? Task.Delay(delay + Margin, options.TimeProvider, cancellation)
            : Task.CompletedTask;
}
