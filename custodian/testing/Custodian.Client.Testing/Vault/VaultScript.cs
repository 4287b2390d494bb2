using System.Collections.Concurrent;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Client.Testing.Vault;

/// <summary>Makes a vault behave unlike an honest one. By default it is honest.</summary>
internal sealed class VaultScript
{
    /// <summary>The method of each call with a login, in order. A call that works in several steps is listed for each.</summary>
    internal ConcurrentQueue<string> Calls { get; } = [];

    /// <summary>The exception with which each call of a method fails, by the method's name. It applies to calls with a login.</summary>
    internal ConcurrentDictionary<string, Exception> Failures { get; } = [];

    /// <summary>Each Read waits for this.</summary>
    internal Func<Task> BeforeRead { get; set; } = () => Task.CompletedTask;

    /// <summary>Whether a token is good. By default, every token for this vault is.</summary>
    internal Func<string, bool> Accepts { get; set; } = _ => true;

    /// <summary>Whether it refuses every call with a login, because it is overloaded.</summary>
    internal bool IsOverloaded { get; set; }

    /// <summary>Changes what an Open answers.</summary>
    internal Func<IEnumerable<OpenResponse>, IEnumerable<OpenResponse>> Open { get; set; } = honest => honest;

    /// <summary>The quota that each Open tells. The vault counts no bytes, and enforces no limit itself.</summary>
    internal Quota? Quota { get; set; } = new() { AccountBytes = 1UL << 40, VersionBytes = 1UL << 40 };

    /// <summary>Changes what a Read begins with, and its content.</summary>
    internal Func<ReadStart, byte[], byte[]> Read { get; set; } = (_, content) => content;

    /// <summary>Changes somebody's public keys.</summary>
    internal Func<string, string> Keys { get; set; } = honest => honest;

    /// <summary>The same for the hybrid key beside them.</summary>
    internal Func<string, string> HybridKey { get; set; } = honest => honest;

    /// <summary>Breaks the connection of each of the next uploads after so many bytes.</summary>
    internal Queue<int> BreakUploads { get; } = new();

    /// <summary>Refuses each of the next uploads for such a field. An upload that arrives empty is refused for <c>start</c>.</summary>
    internal Queue<string> WrongUploadFields { get; } = new();

    /// <summary>How many more Opens are answered. After them, the vault is overloaded.</summary>
    internal int OpensLeft { get; set; } = int.MaxValue;

    /// <summary>How many of the next Changes are applied without an answer, because the connection breaks.</summary>
    internal int LostChanges { get; set; }

    /// <summary>How many Changes the vault has applied.</summary>
    internal int AppliedChanges { get; set; }

    /// <summary>Refuses each of the next uploads for such a reason.</summary>
    internal Queue<RefusalReason> RefuseUploads { get; } = new();

    /// <summary>Breaks the connection of each of the next reads after so many bytes.</summary>
    internal Queue<int> BreakReads { get; } = new();

    /// <summary>The bytes that uploads have sent.</summary>
    internal long Uploaded { get; set; }

    /// <summary>Changes what a Received answers.</summary>
    internal Func<IEnumerable<ReceivedResponse>, IEnumerable<ReceivedResponse>> Received { get; set; } = honest => honest;

    /// <summary>Changes what a GetGrant answers.</summary>
    internal Action<GetGrantResponse> Grant { get; set; } = _ => { };

    /// <summary>Changes a page of the log.</summary>
    internal Action<HistoryResponse> History { get; set; } = _ => { };
}
