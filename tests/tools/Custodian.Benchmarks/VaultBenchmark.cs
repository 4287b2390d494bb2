using System.Collections.Immutable;
using Custodian.Vault.Accounts;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Transport;

namespace Custodian.Benchmarks;

/// <summary>Measures a device's work for a vault. It encrypts a large file, compared with <c>age</c>, and opens a long list.</summary>
internal static class VaultBenchmark
{
    private const int Rounds = 11;
    private const int Megabytes = 256;
    private const int Attributes = 10_000;

    internal static IEnumerable<Row> Run() => [EncryptAsync().GetAwaiter().GetResult(), OpenList(), OpenOnNewDevice()];

    private static async Task<Row> EncryptAsync()
    {
        var row = new Comparison(
            "vault: encrypt a file",
            "ms",
            $"{Megabytes} MiB, with its hash",
            "Debian's `age`, its start included",
            Reach: 1
        );
        string folder = Directory.CreateTempSubdirectory("vault-").FullName;
        using var _ = new Ending(() => Directory.Delete(folder, recursive: true));
        string file = Path.Combine(folder, "file");
        await File.WriteAllBytesAsync(file, RandomNumberGenerator.GetBytes(Megabytes << 20));
        if (Machine.Answer("age-keygen", "", "-o", Path.Combine(folder, "key")) is not { } made)
        {
            row.Note = "the age command is missing";
            return row;
        }

        string recipient = made.Trim().Split(' ')[^1];
        for (int round = -1; round < Rounds; round++)
        {
            double ours = await Clock.TimeAsync(() => EncryptAsync(file, Path.Combine(folder, "ours"))) / 1000;
            double age = Clock.Time(() => Machine.Say("age", "-r", recipient, "-o", Path.Combine(folder, "age"), file)) / 1000;
            if (round >= 0)
            {
                row.Add(ours, age);
            }

            File.Delete(Path.Combine(folder, "ours"));
            File.Delete(Path.Combine(folder, "age"));
        }

        return row;
    }

    private static async Task EncryptAsync(string file, string target)
    {
        using var key = ItemKey.Draw();
        await using FileStream data = Open(file, FileMode.Open, FileAccess.Read);
        await using FileStream ciphertext = Open(target, FileMode.CreateNew, FileAccess.Write);
        byte[] random = RandomNumberGenerator.GetBytes(Content.RandomSize);
        await Content.EncryptAsync(data, ciphertext, key, VaultId.Parse("vault"), AttributeId.Draw(), random);
    }

    private static FileStream Open(string path, FileMode mode, FileAccess access) =>
        new(path, mode, access, FileShare.None, bufferSize: 0, useAsync: true);

    private static Statement OpenList()
    {
        var row = new Statement("vault: open a list", "ms", $"{Attributes:#,##0} items from the device's store", AtMost: 1000);
        ObjectHash hash = ObjectHash.Of("object");
        PutItem[] items = [.. Enumerable.Range(0, Attributes).Select(_ => new PutItem(AttributeId.Draw(), 1, hash, hash, hash, hash))];
        var state = new DeviceState
        {
            Index = AccountIndex.Restore(1, hash, items, []),
            Keyring = "keyring",
            Cards = items.ToImmutableDictionary(
                item => (item.Attribute, item.Version),
                item => new Card($"Document {item.Attribute}", "application/pdf", "document.pdf", 1_000_000, 1_700_000_000_000)
            ),
        };
        byte[] key = RandomNumberGenerator.GetBytes(ItemKey.Size);
        string stored = state.Seal(key);
        for (int round = 0; round < Rounds; round++)
        {
            row.Add(Clock.Time(() => DeviceState.Open(stored, key)) / 1000);
        }

        return row;
    }

    /// <summary>
    /// Measures a device without a stored list. It computes hashes, unwraps keys, opens cards and checks the owner's state.
    /// </summary>
    private static Statement OpenOnNewDevice()
    {
        string what = $"{Attributes:#,##0} items on a new device, from the vault's messages";
        var row = new Statement("vault: open a list on a new device", "ms", what, AtMost: 1000);
        var account = new LongAccount(Attributes);
        for (int round = -1; round < Rounds; round++)
        {
            double time = Clock.Time(() =>
            {
                var answer = new OpenAnswer();
                foreach (OpenResponse message in account.Answer)
                {
                    answer.Add(message);
                }

                Synchronisation.Apply(new DeviceState(), answer, account.Account, account.Key);
            });
            if (round >= 0)
            {
                row.Add(time / 1000);
            }
        }

        return row;
    }
}
