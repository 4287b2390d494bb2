using Google.Protobuf;

namespace Custodian.Vault.Transport;

/// <summary>All that one Change did to the grants for a reader.</summary>
/// <param name="Events">At least one event.</param>
/// <param name="Cursor">Goes on behind this group.</param>
internal sealed record ReceivedGroup(IReadOnlyList<GrantEvent> Events, ByteString Cursor);

/// <summary>A vault's answer to Received. Nothing in its events is checked yet.</summary>
/// <param name="Groups">The groups, oldest first.</param>
/// <param name="Cursor">Goes on behind all of them.</param>
/// <param name="Restored">Whether the vault could not go on at the cursor, so that the groups begin again.</param>
/// <param name="More">Whether the vault has further events.</param>
internal sealed record ReceivedPage(IReadOnlyList<ReceivedGroup> Groups, ByteString Cursor, bool Restored, bool More)
{
    /// <summary>Puts the messages of an answer together.</summary>
    /// <exception cref="VaultException">The answer has no start, or ends within a group.</exception>
    internal static ReceivedPage Of(IReadOnlyList<ReceivedResponse> messages)
    {
        if (messages is not [{ Start: { } start }, .., { PartCase: ReceivedResponse.PartOneofCase.Cursor } last])
        {
            throw VaultException.Of(new VaultFormatException("received", "a start, then whole groups"));
        }

        List<ReceivedGroup> groups = [];
        List<GrantEvent> events = [];
        foreach (ReceivedResponse message in messages)
        {
            if (message.Event is { } next)
            {
                events.Add(next);
            }
            else if (message.PartCase == ReceivedResponse.PartOneofCase.Cursor && events.Count > 0)
            {
                groups.Add(new ReceivedGroup(events, message.Cursor));
                events = [];
            }
        }

        return new ReceivedPage(groups, last.Cursor, start.Restored, start.More);
    }
}
