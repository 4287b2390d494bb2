using System.Runtime.CompilerServices;
using Custodian.Client;
using Custodian.Vault.Transport;
using Google.Protobuf;

namespace Custodian.Vault.Business;

/// <summary>Reads a business's events. It holds one page at a time, and nothing between two calls.</summary>
internal sealed class BusinessEventFlow(BusinessAccount account, VaultOptions options)
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(10);

    internal async Task<BusinessNews> ReadAsync(string? cursor, TimeSpan wait, CancellationToken cancellation)
    {
        ByteString place = Base64Text.TryDecode(cursor ?? "", out byte[]? bytes)
            ? ByteString.CopyFrom(bytes)
            : throw new ArgumentException("the cursor should be null, or that of an earlier page", nameof(cursor));
        VaultSession session = await account.OpenAsync(cancellation).ConfigureAwait(false);
        ReceivedPage page = await session.Calls.ReceivedAsync(place, wait, cancellation).ConfigureAwait(false);
        string keyring = session.State.Keyring;
        BusinessNews news = Check(page, session);

        // Another process may have brought a key that this one lacks. A true answer must not be skipped for that.
        return news.Skipped.Count > 0 && await account.HasOtherKeysAsync(keyring, cancellation).ConfigureAwait(false)
            ? Check(page, session)
            : news;
    }

    internal async IAsyncEnumerable<BusinessNews> FollowAsync(
        string? cursor,
        Action<Exception> onFailure,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        int failures = 0;
        while (true)
        {
            BusinessNews? news = await TryReadAsync(cursor, onFailure, cancellation).ConfigureAwait(false);
            failures = news is null ? failures + 1 : 0;
            if (news is not null && (news.Cursor != cursor || news.BeganAgain))
            {
                cursor = news.Cursor;
                yield return news;
            }
            else
            {
                // Also after an empty page: a vault that is stopping sends it at once.
                await Task.Delay(PauseAfter(failures), options.TimeProvider, cancellation).ConfigureAwait(false);
            }
        }
    }

    private static BusinessNews Check(ReceivedPage page, VaultSession session)
    {
        using Keyring keyring = session.OpenKeyring();
        BusinessEventCheck[] groups = ParallelWork.Select(page.Groups, group =>
            BusinessEventCheck.Of(group.Events, session.Account, keyring)
        );
        return new BusinessNews(
            [.. groups.SelectMany(group => group.Events)],
            [.. groups.SelectMany(group => group.Skipped)],
            Base64Text.Encode(page.Cursor.Span),
            page.More,
            page.Restored
        );
    }

    /// <summary>Whether the failure can end without a restart of this process.</summary>
    private static bool MayPass(Exception failure) =>
        failure
            is VaultException { IsTransient: true }
                or VaultException { Cause: VaultCause.TokenRejected or VaultCause.ServerUntrusted or VaultCause.Suspended }
                or LoginException
                or IOException
                or HttpRequestException;

    /// <summary>A business seldom changes its account, so no Change of its own would end the reset in time.</summary>
    private static VaultException BeingReset(DateTimeOffset time) =>
        new(
            VaultFailure.Refused,
            $"somebody with this login has asked for a reset, which sets the account aside at {time:u}; end it with "
                + "custody vault undo-reset, and change the login's secret"
        );

    private TimeSpan PauseAfter(int failures) =>
        TimeSpan.FromMilliseconds(
            Math.Min(options.RetryDelay.TotalMilliseconds * Math.Pow(2, Math.Min(failures, 30)), LongestPause.TotalMilliseconds)
        );

    private async Task<BusinessNews?> TryReadAsync(string? cursor, Action<Exception> onFailure, CancellationToken cancellation)
    {
        try
        {
            if ((await account.OpenAsync(cancellation).ConfigureAwait(false)).Received.State.ResetMs is > 0 and var resetMs)
            {
                onFailure(BeingReset(VaultTime.Of(resetMs)));
            }

            return await ReadAsync(cursor, ReceivedCursor.LongestWait, cancellation).ConfigureAwait(false);
        }
        catch (Exception failure) when (MayPass(failure))
        {
            onFailure(failure);
            return null;
        }
    }
}
