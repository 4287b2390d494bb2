using Custodian.Client.Recovery;

namespace Custodian.Client;

/// <summary>A private key that a secret opens, and what is kept beside it.</summary>
public sealed class RecoveredKey : IDisposable
{
    /// <param name="opened">The record that holds it.</param>
    /// <param name="others">Further records that the secret opened and that hold the same key.</param>
    internal RecoveredKey(OpenedRecord opened, IEnumerable<OpenedRecord> others)
    {
        KeptIn =
        [
            .. others
                .Prepend(opened)
                .SelectMany(o => o.Payload!.SameKey.Prepend(o.Header.RecordId))
                .Distinct()
                .Take(Limits.MaxFormerOwners),
        ];
        PrivateKey = new SecretBytes(opened.Payload!.Secret);
        Label = opened.Payload.Label;
        ContentType = opened.Payload.ContentType;
        Record = RecordSummary.Of(opened.Header);
    }

    /// <summary>The private key, as it was enrolled.</summary>
    public SecretBytes PrivateKey { get; }

    /// <summary>The user's name for the key.</summary>
    public string Label { get; }

    /// <summary>A media type that says how to read the key.</summary>
    public string ContentType { get; }

    /// <summary>The record that holds it; <see cref="RecordSummary.Created"/> tells the keys apart.</summary>
    public RecordSummary Record { get; }

    /// <summary>The records that hold it, as far as is known.</summary>
    internal ImmutableArray<RecordId> KeptIn { get; }

    /// <summary>Zeroes the private key. Disposing the <see cref="RecoverResult"/> does the same.</summary>
    public void Dispose() => PrivateKey.Dispose();
}
