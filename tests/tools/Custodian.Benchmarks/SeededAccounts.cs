using System.Diagnostics.Metrics;
using System.Text;
using Custodian.Core;
using Custodian.Hsm;
using Custodian.Hsm.Pkcs11;
using Custodian.Node;
using Custodian.Node.Store;
using Custodian.Protocol.Log;
using Custodian.Protocol.Wire;
using Custodian.Server.Data;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Benchmarks;

/// <summary>
/// Writes accounts into a stopped node's database with the node's own store. Each has a record that the HSM sealed. All of them share one
/// wrapped key and one pair of owner keys, because an HSM would take too long to make a million keys.
/// </summary>
internal static class SeededAccounts
{
    private const int RowsPerCommit = 1024;
    private const int UnderWay = 512;
    private const long StoredMs = 1_790_000_000_000;

    internal static string SubjectOf(int number) => FormattableString.Invariant($"seeded-{number}");

    internal static (AccountId Account, RecordId Record) NamesOf(Realm realm, string subject) =>
        (
            AccountId.Derive(SetId.Parse(realm.SetId), realm.Issuer.Name, subject),
            RecordId.Read(SHA256.HashData(Encoding.UTF8.GetBytes(subject)).AsSpan(0, RecordId.Size))
        );

    internal static SetId SheetSetOf(Realm realm) => SetId.Parse(realm.SetId).Sheet(1)!.Value;

    internal static SigningKey ClaimKeyOf(int number) => SigningKey.Create([0, .. SHA256.HashData(BitConverter.GetBytes(number))[1..]]);

    /// <param name="areSheets">Whether each user gets a recovery sheet in place of the ordinary record.</param>
    internal static async Task SeedAsync(Realm realm, NodeProcess node, int count, bool areSheets = false)
    {
        await using NodeStore store = await OpenAsync(node);
        using var bare = new BareHsm(node, Environment.ProcessorCount);
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using SigningKey owner = SigningKey.Create(key.ExportParameters(includePrivateParameters: true).D);
        await Task.WhenAll(
            Enumerable
                .Range(0, bare.Sessions)
                .Select(session =>
                    Task.Run(async () =>
                    {
                        Queue<Task> writes = [];
                        for (int number = session; number < count; number += bare.Sessions)
                        {
                            (AccountId main, RecordId record) = NamesOf(realm, SubjectOf(number));
                            AccountId account = areSheets
                                ? AccountId.Derive(SheetSetOf(realm), realm.Issuer.Name, SubjectOf(number))
                                : main;
                            byte[] context = SealedContext.OfRecord(store.Node, store.RowOf(account).Span, record);
                            StoredRecord stored = Record(
                                realm,
                                store.Node,
                                account,
                                record,
                                owner.PublicKey.ToArray(),
                                bare.SealFor(session, context),
                                areSheets ? TermsOf(number) : null
                            ) with
                            {
                                Sheet = areSheets ? new StoredSheet(main) : null,
                            };
                            writes.Enqueue(
                                store.DecidePatientlyAsync(
                                    store.RowOf(account),
                                    a =>
                                        Decision<StateAnswer>.Write(
                                            new StateAnswer(stored.State, stored.AttemptsRemaining),
                                            a.Add(stored),
                                            AuditEvent.Of(AuditKind.Deposited, stored)
                                        ),
                                    CancellationToken.None
                                )
                            );
                            if (writes.Count == UnderWay)
                            {
                                await writes.Dequeue();
                            }
                        }

                        await Task.WhenAll(writes);
                    })
                )
        );
    }

    /// <summary>
    /// Opens the store. The HSM is needed only to open the node's secrets. It is closed again, because only one process at a time can use a
    /// token.
    /// </summary>
    internal static async Task<NodeStore> OpenAsync(NodeProcess node)
    {
        BareHsm.UseToken(node);
        using var pin = new HsmPin(File.ReadAllBytes(Path.Combine(node.Folder, "pin")));
        await using LocalHsm hsm = await LocalHsm.OpenAsync(
            new Pkcs11HsmOptions
            {
                ModulePath = NodeProcess.SoftHsm,
                TokenLabel = "custodian",
                Pin = pin,
            },
            CancellationToken.None
        );
        await using ServiceProvider metering = new ServiceCollection().AddMetrics().BuildServiceProvider();
        return await NodeStore.OpenAsync(
            NodeDatabase.Options(node.DatabaseFile) with
            {
                BatchSize = RowsPerCommit,
            },
            hsm,
            new StoreMetrics(metering.GetRequiredService<IMeterFactory>().Create(NodeMeter.Name)),
            TimeProvider.System,
            NullLogger<NodeStore>.Instance
        );
    }

    private static SheetFields TermsOf(int number)
    {
        using SigningKey claim = ClaimKeyOf(number);
        return new SheetFields(claim.PublicKey.ToArray(), claim.PublicKey.ToArray(), TimeSpan.FromDays(30), SheetKind.Trusted);
    }

    private static StoredRecord Record(
        Realm realm,
        NodeId node,
        AccountId account,
        RecordId record,
        byte[] publicKey,
        byte[] sealedPart,
        SheetFields? sheet
    )
    {
        byte[] envelope = new byte[300];
        return new StoredRecord
        {
            Header = Header.Create(
                new HeaderFields
                {
                    SetId = sheet is null ? SetId.Parse(realm.SetId) : SheetSetOf(realm),
                    AccountId = account,
                    RecordId = record,
                    Generation = 1,
                    CreatedUnixMs = StoredMs,
                    Threshold = 1,
                    Participants = [new HeaderParticipant(node, 1)],
                    Kdf = Client.StretchingCost.Default.WithSalt(new byte[16]),
                    Commitment = new byte[32],
                    OwnerPublicKey = publicKey,
                    ConfirmPublicKey = publicKey,
                    MaxAttempts = 100,
                    EnvelopeDigest = SHA256.HashData(envelope),
                    Sheet = sheet,
                }
            ),
            SealedPart = sealedPart,
            MaskedShareDigest = new byte[32],
            Envelope = envelope,
            DepositSignature = new byte[64],
            StoredMs = StoredMs,
            State = RecordState.Active,
        };
    }
}
