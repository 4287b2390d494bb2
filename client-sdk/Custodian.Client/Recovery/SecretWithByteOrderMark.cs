namespace Custodian.Client.Recovery;

/// <summary>
/// A secret that begins with U+FEFF, the byte-order mark that text editors write at the start of a file. Earlier versions enrolled such
/// a secret with the mark. Nobody can type that, so the secret is first tried without it.
/// </summary>
internal static class SecretWithByteOrderMark
{
    // The nodes' clocks and this one do not tick together.
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(1);

    private static ReadOnlySpan<byte> Mark => "\uFEFF"u8;

    /// <summary>The secret without marks at its start, for the caller to dispose; null if it has none, or nothing else.</summary>
    internal static SecretBytes? WithoutMark(SecretBytes utf8)
    {
        ReadOnlySpan<byte> rest = utf8.Span;
        while (rest.StartsWith(Mark))
        {
            rest = rest[Mark.Length..];
        }

        return rest.Length == utf8.Length || rest.IsEmpty ? null : new SecretBytes(rest);
    }

    /// <summary>Whether a secret that is wrong without its mark is tried with it: the app decides, or the attempts that are left.</summary>
    internal static ValueTask<bool> MayBeTriedAsync(
        CustodianClientOptions options,
        WrongSecretException wrong,
        CancellationToken cancellation
    ) => options.TryByteOrderMark?.Invoke(wrong, cancellation) ?? ValueTask.FromResult(wrong.AllowsSecondReading);

    /// <summary>Waits until the nodes take another attempt.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    internal static Task DelayAsync(CustodianClientOptions options, WrongSecretException wrong, CancellationToken cancellation) =>
        wrong.Delay is { } delay && delay > TimeSpan.Zero
            ? Task.Delay(delay + Margin, options.TimeProvider, cancellation)
            : Task.CompletedTask;
}
