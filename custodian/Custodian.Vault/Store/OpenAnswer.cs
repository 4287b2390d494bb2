using System.Text;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Store;

/// <summary>
/// Writes the answer to an Open. All parts show the same moment: the account's state, the Changes since a counter with their objects, older
/// accounts, confirmations, the newest grants, and questions.
/// </summary>
/// <param name="sql">A reader's, in a transaction.</param>
internal sealed class OpenAnswer(Sql sql, AccountHead head, Quotas quotas, Action<OpenResponse> send)
{
    /// <summary>Objects are gathered into messages of about this size.</summary>
    private const int MessageBytes = 1 << 20;

    /// <summary>A reader can have grants of any number of owners. They are sent in parts, so that an Open stays short.</summary>
    private const int MostGrants = 1000;

    /// <summary>A part ends with the grant that makes it longer than this.</summary>
    private const int GrantBytes = 4 << 20;

    /// <summary>Whether to count and send the grants for the account. Nothing else in an answer grows with their number.</summary>
    internal required bool HasGrants { get; init; }

    /// <param name="since">The counter of the last Change that the device knows.</param>
    internal void Write(long since, long nowMs)
    {
        WriteOwn(since, nowMs);
        foreach (AccountHead older in AccountTable.ReadOlder(sql, head, nowMs))
        {
            send(new OpenResponse { Older = Describe(older) });
        }

        if (ConfirmationTable.Find(sql, head.LiveId) is { } confirmations)
        {
            send(new OpenResponse { Confirmations = confirmations });
        }

        WriteGrants(after: 0);
        sql.ForEach(
            "SELECT ask_id, ask, asked_ms FROM asks WHERE owner = ?1 AND ?2 <> 0 ORDER BY id",
            found => send(new OpenResponse { Ask = ReadAsk(found) }),
            head.Row,
            head.LiveId
        );
    }

    /// <summary>Writes only the state and the Changes. The holder of a pass gets nothing else.</summary>
    /// <param name="since">The counter of the last Change that the device knows.</param>
    internal void WriteOwn(long since, long nowMs)
    {
        Protocol.Wire.AccountState state = State(withQuota: true);
        state.TimeMs = nowMs;
        send(new OpenResponse { State = state });

        foreach (
            (long counter, byte[] signed) in ChangeTable.Read(sql, head.LiveId, since, each => ChangeObjects.Expect(sql, head.Id, each))
        )
        {
            WriteChange(counter, signed);
        }
    }

    /// <summary>Writes the next part of a long list of grants. A device that wants only the state asks for it without grants.</summary>
    /// <param name="after">How many of the newest grants the reader has already.</param>
    internal void WriteMoreGrants(long after)
    {
        send(new OpenResponse { State = State(withQuota: HasGrants) });
        WriteGrants(after);
    }

    private void WriteGrants(long after)
    {
        if (!HasGrants || MeasureGrants(after) is not { Count: > 0 } part)
        {
            return;
        }

        using Rows found = sql.Query(
            $"""
            SELECT signed, consent, withdrawal FROM grants
            WHERE reader = ?1 AND id <= ?2 AND {GrantTable.IsKept} ORDER BY id DESC LIMIT ?3
            """,
            head.Row,
            part[0],
            (long)part.Count
        );
        for (int sent = 0; sent < GrantBytes && found.Read(); )
        {
            ReceivedGrant grant = ReadGrant(found);
            send(new OpenResponse { Grant = grant });
            sent += grant.CalculateSize();
        }
    }

    /// <summary>The keys of the grants that may fit into a part. A thousand of the longest grants would not fit into the memory.</summary>
    private List<long> MeasureGrants(long after)
    {
        using Rows found = sql.Query(
            $"""
            SELECT id, length(signed) + length(consent) + length(withdrawal) FROM grants
            WHERE reader = ?1 AND {GrantTable.IsKept} ORDER BY id DESC LIMIT ?2 OFFSET ?3
            """,
            head.Row,
            (long)MostGrants,
            after
        );
        List<long> part = [];
        for (long bytes = 0; bytes < GrantBytes && found.Read(); bytes += found.Number(1))
        {
            part.Add(found.Number(0));
        }

        return part;
    }

    /// <param name="withQuota">The quota is a sum over all items, and the only part of the state whose cost grows with them.</param>
    private Protocol.Wire.AccountState State(bool withQuota)
    {
        var state = new Protocol.Wire.AccountState
        {
            Counter = (ulong)head.Counter,
            Change = ByteString.CopyFrom(head.Newest?.ToArray() ?? []),
            ResetMs = head.ResetMs,
            Grants = HasGrants ? (ulong)GrantTable.CountFor(sql, head.Row) : 0,
            Paused = sql.Number("SELECT count(*) FROM accounts WHERE id = ?1 AND counter <= restored_counter", head.Id) > 0,
            CanKeepPause = true,
            Quota = withQuota ? ReadQuota() : null,
        };
        state.Keyrings.Add(KeyringsOf(head).Select(keyring => ByteString.CopyFrom(ObjectHash.Of(keyring).ToArray())));
        return state;
    }

    private Quota ReadQuota() =>
        new()
        {
            UsedBytes = (ulong)AccountUsage.BytesOf(sql, head),
            AccountBytes = (ulong)quotas.AccountBytes,
            VersionBytes = (ulong)quotas.VersionBytes,
        };

    private OlderAccount Describe(AccountHead older) =>
        new()
        {
            Counter = (ulong)older.Counter,
            Change = Encoding.UTF8.GetString(ChangeTable.Find(sql, older.Id, older.Counter) ?? []),
            Keyrings = { KeyringsOf(older).Select(keyring => UnsafeByteOperations.UnsafeWrap(keyring)) },
        };

    private IEnumerable<byte[]> KeyringsOf(AccountHead account)
    {
        byte[]? present = KeyringTable.Newest(sql, account.LiveId, isFormer: false);
        byte[]? former = KeyringTable.Newest(sql, account.LiveId, isFormer: true);
        return new[] { present, former }.OfType<byte[]>();
    }

    private void WriteChange(long counter, byte[] signed)
    {
        var gathered = new AppliedChange { Change = Encoding.UTF8.GetString(signed) };
        int size = signed.Length;
        if (counter == head.KeysChange)
        {
            Take(head.Keys);
        }

        ChangeObjects.Read(sql, head.Id, counter, Take);
        ChangeObjects.ReadAnswers(sql, head.Id, counter, answer => WithRoomFor(answer.CalculateSize()).Answers.Add(answer));
        send(new OpenResponse { Change = gathered });

        void Take(byte[] bytes) => WithRoomFor(bytes.Length).Objects.Add(UnsafeByteOperations.UnsafeWrap(bytes));

        AppliedChange WithRoomFor(int bytes)
        {
            if (size + bytes > MessageBytes)
            {
                send(new OpenResponse { Change = gathered });
                (gathered, size) = (new AppliedChange(), 0);
            }

            size += bytes;
            return gathered;
        }
    }

    private static ReceivedGrant ReadGrant(Rows found) =>
        new()
        {
            Grant = Encoding.UTF8.GetString(found.Blob(0)),
            Consent = UnsafeByteOperations.UnsafeWrap(found.Blob(1)),
            Withdrawal = Encoding.UTF8.GetString(found.Blob(2)),
        };

    private static ReceivedAsk ReadAsk(Rows found) =>
        new()
        {
            AskId = UnsafeByteOperations.UnsafeWrap(found.Blob(0)),
            Ask = Encoding.UTF8.GetString(found.Blob(1)),
            TimeMs = found.Number(2),
        };
}
