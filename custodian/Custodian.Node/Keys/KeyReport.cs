using Custodian.Node.Verify;

namespace Custodian.Node.Keys;

/// <summary>The node's keys and what needs them.</summary>
/// <param name="Status">The keys in the token and on the database's list.</param>
/// <param name="Use">How much data is under which key.</param>
/// <param name="LastResealMs">When a record was last resealed, if that was less than <paramref name="CallTime"/> ago.</param>
/// <param name="AsOfMs">When the counting began. A record that was stored since may be missing from the counts. Unix milliseconds.</param>
/// <param name="CallTime">Longer than any call takes.</param>
internal sealed record KeyReport(KeyStatus Status, KeyUse Use, long? LastResealMs, long AsOfMs, TimeSpan CallTime)
{
    /// <summary>The live replicas. There are none if the database is not shared.</summary>
    internal IReadOnlyList<ReplicaKeys> Replicas { get; init; } = [];

    internal static Task<KeyReport> ReadAsync(NodeRuntime runtime, CancellationToken cancellation) =>
        ReadAsync(runtime.Store, runtime.Hsm, runtime.Configuration.CallTime, runtime.Store.Time.GetUtcNow(), cancellation);

    /// <summary>Verifies the whole database and counts in the same pass, so that edited rows cannot hide what is under a key.</summary>
    /// <param name="store">The store of that database.</param>
    /// <param name="callTime">Longer than any call takes.</param>
    /// <param name="checkFindings">Gets the findings, if there are any. Throws to end the reading.</param>
    internal static async Task<KeyReport> ReadVerifiedAsync(
        DatabaseOptions options,
        NodeStore store,
        IHsm hsm,
        TimeSpan callTime,
        TimeProvider time,
        Action<VerificationReport> checkFindings,
        CancellationToken cancellation
    )
    {
        DateTimeOffset asOf = time.GetUtcNow();
        NodeIdentity identity = NodeDatabase.ReadIdentity(options);
        using NodeSecrets secrets = await NodeDatabase.OpenSecretsAsync(options, identity, hsm);
        VerificationReport verified = new DatabaseVerifier(options, secrets, VerificationText.Progress).Run(cancellation);
        await KeyVersionCheck.RunAsync(options, secrets, () => hsm.RefreshKeysAsync(), verified);
        if (!verified.IsSound)
        {
            checkFindings(verified);
        }

        KeyReport report = await ReadAsync(store, hsm, callTime, asOf, cancellation);
        return report with
        {
            Use = report.Use with
            {
                Records = verified.RecordsUnder,
                Unreadable = verified.UnreadableRecords,
                Secrets = BlobVersions.TryRead(identity.SealedSecrets.Span, out BlobVersions versions) ? versions : null,
            },
        };
    }

    private static async Task<KeyReport> ReadAsync(
        NodeStore store,
        IHsm hsm,
        TimeSpan callTime,
        DateTimeOffset asOf,
        CancellationToken cancellation
    )
    {
        // A replica records its use of a key before it reports it. So the times that are read afterwards include every reported use.
        IReadOnlyList<ReplicaKeys> replicas = await ReplicaKeys.ReadAllAsync(store.Database, cancellation);
        return new KeyReport(
            await KeyStatus.ReadAsync(store, hsm, cancellation),
            await store.Database.ScanAsync(KeyTables.ReadUse, cancellation),
            await store.Database.ReadAsync(
                sql => KeyTables.ReadResealedAfter(sql, store.Log, (asOf - callTime).ToUnixTimeMilliseconds(), store.Time),
                cancellation
            ),
            asOf.ToUnixTimeMilliseconds(),
            callTime
        )
        {
            Replicas = replicas,
        };
    }
}
