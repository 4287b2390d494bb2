using Custodian.Protocol.Log;
using Custodian.Server.Health;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Store;
using Grpc.Core;

namespace Custodian.Vault.Tests.Service;

/// <summary>The log that anybody can check (docs/spec/audit-log.md).</summary>
[Trait("Database", "Both")]
public sealed class HistoryTests
{
    [Fact]
    public async Task History_OfAnAccount_IsInTheSignedTreeAndChained()
    {
        using var folder = new VaultFolder();
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        Stored stored = await anna.PutAsync(Encoding.UTF8.GetBytes("content"));

        HistoryResponse history = await WaitForAsync(anna, entries: 2);
        Assert.Equal([VaultEvent.Put, VaultEvent.KeysChanged], EventsOf(history));
        Assert.True(SignedNote.TryParse(Encoding.UTF8.GetBytes(history.Checkpoint), out SignedNote? note));
        foreach (string key in vault.Runtime.LogKey.Public)
        {
            Assert.True(NoteKey.TryParse(key, out NoteKey? known) && known.HasSigned(note));
        }

        Assert.True(Checkpoint.TryParse(note.Text, out Checkpoint? checkpoint));
        LogEntry newest = history.Entries[0];
        byte[] leaf = LogTree.Leaf(newest.Entry.Span);
        byte[][] proof = [.. history.Proof.Select(hash => hash.ToByteArray())];
        Assert.True(LogTree.IsIncluded(leaf, (long)newest.Index, checkpoint.Size, proof, checkpoint.Root.Span));
        VaultLogEntry entry = Parse(newest);
        Assert.Equal(history.Entries[1].Index + 1, entry.Previous);
        Assert.Equal(LogTree.Leaf(history.Entries[1].Entry.Span), entry.PreviousLeaf.ToArray());
        Assert.Equal(ObjectHash.Of(stored.Signed).ToArray(), entry.Signed.ToArray());

        byte[] statement = HistoryStatement.Message(
            NodeId.Parse(Person.Vault.Value),
            AccountRows.IdOf(anna.Person.Account),
            entry.AccountRow.Span,
            note.Text,
            newest.Index + 1,
            leaf
        );
        Assert.True(vault.Runtime.LogKey.Ecdsa.HasSignedMessage(statement, history.StatementSignature.Span));
    }

    [Fact]
    public async Task Read_WithTheSameIdHoursLater_IsAnotherEntryForEachSide()
    {
        using var folder = new VaultFolder();
        var clock = new ShiftedClock();
        await using ServedVault vault = await ServedVault.StartAsync(folder, clock);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        Device bank = await new Device(vault.ClientFor("bank"), new Person("bank")).BeginAsync();
        Stored passport = await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        ObjectHash grant = await anna.GrantAsync(bank.Person, passport);
        for (int hour = 0; hour < 3; hour++)
        {
            long before = await CountAsync();
            await ReadAsync();
            await ReadAsync();
            Assert.Equal(before + 2, await CountAsync());
            clock.Advance(TimeSpan.FromMinutes(61));
        }

        Task ReadAsync() => bank.ReadAsync(passport.Attribute, signed: bank.SignRead(grant, 7, clock.GetUtcNow()));
        Task<long> CountAsync() => vault.Runtime.Store.Database.ReadAsync(vault.Runtime.Store.Log.ReadNewest, CancellationToken.None);
    }

    /// <summary>Without a log that the owner can check, the vault refuses reads by others. Owners still read their own data.</summary>
    [Fact]
    public async Task Read_LogCannotBeSigned_IsRefusedToOthersAlone()
    {
        using var folder = new VaultFolder();
        (Person owner, Person reader) = (new Person("anna"), new Person("bank"));
        Device anna;
        Stored passport;
        ObjectHash grant;
        await using (ServedVault vault = await ServedVault.StartAsync(folder))
        {
            anna = await new Device(vault.ClientFor("anna"), owner).BeginAsync();
            await new Device(vault.ClientFor("bank"), reader).BeginAsync();
            passport = await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
            grant = await anna.GrantAsync(reader, passport);
        }

        folder.Edit("UPDATE log SET entry = substr(entry, 1, 9) WHERE id = 1");
        await using ServedVault again = await ServedVault.StartAsync(folder);
        await Eventually.HoldsAsync(() => again.Runtime.Readiness.Current.Faults.ContainsKey(ReadinessPart.Log));

        var bank = new Device(again.ClientFor("bank"), reader);
        Assert.Equal(
            "STORAGE_UNAVAILABLE",
            await Device.RefusalOf(() => bank.ReadAsync(passport.Attribute, signed: bank.SignRead(grant, 1)))
        );
        anna = new Device(again.ClientFor("anna"), owner) { Counter = anna.Counter, Last = anna.Last };
        Assert.Equal(passport.Ciphertext, (await anna.ReadAsync(passport.Attribute)).Content);
        await anna.PutAsync(Encoding.UTF8.GetBytes("a second passport"));
        Assert.Contains(again.TakeErrors(), line => line.Contains("no new checkpoint", StringComparison.Ordinal));
    }

    /// <summary>The history once a checkpoint covers that many entries of the account. Fails after a minute.</summary>
    internal static async Task<HistoryResponse> WaitForAsync(Device device, int entries)
    {
        using var patience = new CancellationTokenSource(Patience.Limit);
        while (true)
        {
            try
            {
                HistoryResponse history = await device.Client.HistoryAsync(new HistoryRequest { VaultId = Person.Vault.Value });
                if (history.Entries.Count >= entries)
                {
                    return history;
                }
            }
            catch (RpcException early) when (early.Status.Detail == "STORAGE_UNAVAILABLE")
            {
                // After a start, the vault has yet to sign its log.
            }

            await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, patience.Token);
        }
    }

    internal static IEnumerable<VaultEvent> EventsOf(HistoryResponse history) => history.Entries.Select(entry => Parse(entry).Event);

    private static VaultLogEntry Parse(LogEntry entry)
    {
        Assert.True(VaultLogEntry.TryParse(entry.Entry.Memory, out VaultLogEntry? parsed));
        return parsed;
    }
}
