namespace Custodian.Vault.Accounts;

/// <summary>Decides whether a content fits into an account, and explains why not. The vault has the last word.</summary>
internal static class QuotaCheck
{
    /// <summary>The manifest, card and key of a version, and its Change, are smaller than this together.</summary>
    private const long ObjectBytes = 64 * 1024;

    /// <summary>The vault's numbers are cut to this, so that no sum of them overflows.</summary>
    private const ulong MostBytes = 1UL << 60;

    /// <summary>The account's space. If the vault does not tell it, the client checks no limit, and leaves that to the vault.</summary>
    internal static VaultQuota Of(VaultSession session)
    {
        Quota told = session.Received.State.Quota ?? new() { AccountBytes = MostBytes, VersionBytes = MostBytes };
        return new VaultQuota(
            Cut(told.UsedBytes),
            Cut(told.AccountBytes),
            session.State.ListOld().Sum(item => Content.SizeOf(item.Size)),
            Content.LargestIn(Cut(told.VersionBytes))
        );
    }

    /// <summary>Refuses a content that the vault would refuse, before it is encrypted or sent.</summary>
    /// <param name="size">The content's length in bytes.</param>
    /// <exception cref="VaultException">It does not fit.</exception>
    internal static async Task RequireAsync(VaultSession session, long size, CancellationToken cancellation)
    {
        if (FindRefusal(Of(session), size) is null)
        {
            return;
        }

        // Another device may have made room since the vault's last answer.
        await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
        if (FindRefusal(Of(session), size) is { } refusal)
        {
            throw refusal;
        }
    }

    /// <summary>Says which quota made the vault refuse a content.</summary>
    internal static VaultException Explain(VaultQuota quota, long size) =>
        quota.Used + Content.SizeOf(size) + ObjectBytes > quota.Limit
            ? Full(quota, size)
            : VaultException.Full("your vault is full: it has as many items or versions as it allows");

    /// <summary>Watches the encryption of a stream whose length was not known, or that grows. Ends it when it is over the limit.</summary>
    internal static IProgress<long> Watch(VaultQuota quota, IProgress<long>? progress) => new LimitWatch(quota.LargestContent, progress);

    private static VaultException? FindRefusal(VaultQuota quota, long size) =>
        size > quota.LargestContent ? TooLarge(size, quota.LargestContent)
        : quota.Used + Content.SizeOf(size) > quota.Limit ? Full(quota, size)
        : null;

    private static VaultException TooLarge(long size, long largest)
    {
        bool looksEqual = ByteCount.Text(size) == ByteCount.Text(largest);
        Func<long, string> text = looksEqual ? ByteCount.Exact : ByteCount.Text;
        return VaultException.TooLarge($"this has {text(size)}, and the vault takes at most {text(largest)} in one file");
    }

    private static VaultException Full(VaultQuota quota, long size)
    {
        string old = quota.OldVersions == 0 ? "" : $"; old versions take {ByteCount.Text(quota.OldVersions)}";
        return VaultException.Full(
            $"your vault is full: {ByteCount.Text(quota.Used)} of {ByteCount.Text(quota.Limit)} are used, and this has {ByteCount.Text(size)}{old}"
        );
    }

    private static long Cut(ulong bytes) => (long)Math.Min(bytes, MostBytes);

    private sealed class LimitWatch(long largest, IProgress<long>? progress) : IProgress<long>
    {
        public void Report(long value)
        {
            if (value > largest)
            {
                throw VaultException.TooLarge($"this has more than {ByteCount.Text(largest)}, the most that the vault takes in one file");
            }

            progress?.Report(value);
        }
    }
}
