namespace Custodian.Node.Tests.Storage;

/// <summary>Tests which data a stolen database file reveals.</summary>
public sealed class PlainTextTests : StoreTests
{
    [Fact]
    public async Task Files_OfADatabaseWithARecord_ShowNeitherItsHeaderNorItsEnvelope()
    {
        AccountId account = Samples.NewAccount();
        StoredRecord record = Samples.Record(account);
        await using NodeStore store = _folder.Open();
        await store.AddAsync(account, record);

        byte[] files = [.. FileInUse.Read(_folder.Options.Path), .. FileInUse.Read(_folder.Options.Path + "-wal")];

        // The sealed part is stored as the HSM made it. It must be found, which proves that the search works.
        Assert.True(Holds(files, record.SealedPart.Span));
        Assert.False(Holds(files, record.Envelope.Span), "the envelope");
        Assert.False(Holds(files, record.Header.OwnerPublicKey.Span), "the owner's public key");
        Assert.False(Holds(files, record.DepositSignature.Span), "the signature");
        Assert.False(Holds(files, account.ToArray()), "the account_id");
    }

    /// <summary>Whether the files contain the first 16 bytes of the data. They cannot match by chance.</summary>
    private static bool Holds(ReadOnlySpan<byte> files, ReadOnlySpan<byte> data) => files.IndexOf(data[..16]) >= 0;
}
