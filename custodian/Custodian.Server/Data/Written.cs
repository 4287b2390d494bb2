namespace Custodian.Server.Data;

/// <summary>The result of a write, and what the writer must do before it answers.</summary>
internal readonly record struct Written<T>(T Result, WriteEffect Effect = WriteEffect.Changed)
{
    /// <summary>Runs on the writer's thread once the write is durable, before the next batch.</summary>
    internal Action? Committed { get; init; }
}

/// <summary>What a write did to the database.</summary>
internal enum WriteEffect
{
    /// <summary>It changed rows.</summary>
    Changed,

    /// <summary>It changed nothing. In a file, a batch of such writes needs no commit.</summary>
    None,

    /// <summary>It destroyed key material. Its answer waits for the <see cref="Erasure"/>.</summary>
    Destroyed,

    /// <summary>It changed nothing, but its answer says that key material is destroyed. So it waits if an erasure is pending.</summary>
    DestroyedBefore,
}

/// <summary>How a write gets into the writer's queue.</summary>
internal enum WriteTurn
{
    /// <summary>If the queue is full, it is refused with <see cref="StorageFault.Busy"/>.</summary>
    IfRoom,

    /// <summary>It waits for room. This is for writes that the server must not skip, such as refunds and checkpoints.</summary>
    Patient,

    /// <summary>
    /// It waits for room, and runs alone, without <see cref="WriteChecks.EachBatch"/>. Only the write that accepts that the database was
    /// put back to an older state may do that.
    /// </summary>
    AfterLoss,
}

/// <summary>What the writer checks inside each transaction, before the first write. If a check throws, the whole batch is refused.</summary>
/// <param name="ChangedTables">Runs in the first batch, and whenever somebody has changed a table's definition since it passed.</param>
/// <param name="EachBatch">Runs always.</param>
internal sealed record WriteChecks(Action<Sql> ChangedTables, Action<Sql> EachBatch)
{
    /// <summary>Announces the reads of each batch, so that they cost no round trip of their own; see <see cref="Sql.Expect"/>.</summary>
    internal Action<Sql>? Expect { get; init; }

    /// <summary>Runs after the calls of a batch that commits. The action that it returns runs once the batch is durable.</summary>
    internal Func<Sql, Action?>? BeforeCommit { get; init; }
}
