using System.Collections.Concurrent;
using Custodian.Protocol.Wire;

namespace Custodian.Client.Testing;

/// <summary>
/// The faults of a scripted node: lies, refusals, silence and lost answers. A test sets them, and the node's calls read them.
/// </summary>
internal sealed class NodeScript
{
    /// <summary>Every call that reached the node, by method name, in order.</summary>
    internal ConcurrentQueue<string> Calls { get; } = [];

    /// <summary>Runs before a call is looked at; may wait for as long as the test wants, or throw a refusal.</summary>
    internal Func<string, CancellationToken, Task> Before { get; set; } = (_, _) => Task.CompletedTask;

    /// <summary>Gets the token of each call; may throw a refusal.</summary>
    internal Action<string> CheckToken { get; set; } = _ => { };

    /// <summary>Runs once a call took effect, before its answer is sent.</summary>
    internal Func<string, Task> After { get; set; } = _ => Task.CompletedTask;

    /// <summary>Whether the connection breaks instead of the answer being sent, although the call took effect.</summary>
    internal Func<string, bool> LosesAnswer { get; set; } = _ => false;

    /// <summary>The name that it tells without a token; null for its own.</summary>
    internal string? ReportedId { get; set; }

    /// <summary>Its answer to the question which set it follows. By default it has no set file.</summary>
    internal string FollowedSet { get; set; } = Protocol.Sets.FollowedSet.None;

    /// <summary>The HTTP status that says whether it is ready.</summary>
    internal int ReadyStatus { get; set; } = 200;

    internal Action<DescribeResponse> Describe { get; set; } = _ => { };

    internal Action<PrepareResponse> Prepare { get; set; } = _ => { };

    /// <summary>Changes an answer; gets the request too.</summary>
    internal Action<EvaluateRequest, EvaluateResponse> Evaluate { get; set; } = (_, _) => { };

    internal Action<ConfirmResponse> Confirm { get; set; } = _ => { };

    internal Action<ActivateResponse> Activate { get; set; } = _ => { };

    /// <summary>The audit log that it shows in place of its store's. Without either, the call fails.</summary>
    internal Func<HistoryRequest, HistoryResponse>? History { get; set; }

    internal Action<SheetsResponse> Sheets { get; set; } = _ => { };

    /// <summary>Changes the answers to Claim, Stop and Resume.</summary>
    internal Action<SheetStatus> SheetStatus { get; set; } = _ => { };

    /// <summary>How often a method was called.</summary>
    internal int Count(string method) => Calls.Count(c => c == method);

    /// <summary>Refuses calls of the methods that the test names.</summary>
    internal void Refuse(Exception refusal, params string[] methods) =>
        Before = (method, _) => methods.Contains(method) ? throw refusal : Task.CompletedTask;

    /// <summary>Never answers calls of the methods that the test names, until they are cancelled.</summary>
    internal void Hang(params string[] methods) =>
        Before = (method, cancellation) =>
            methods.Contains(method) ? Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellation) : Task.CompletedTask;

    /// <summary>Shows the user's record with its real owner key, under a record_id that the node made up.</summary>
    /// <param name="edit">Further changes to the header.</param>
    internal void ShowAnotherRecordId(Action<RecordHeader>? edit = null) =>
        Describe = answer =>
        {
            RecordStatus record = answer.Records.Single(r => !r.Header.IsEmpty);
            RecordHeader header = RecordHeader.Parser.ParseFrom(record.Header);
            header.RecordId = ByteString.CopyFrom(Enumerable.Repeat((byte)0x5a, RecordId.Size).ToArray());
            edit?.Invoke(header);
            record.Header = header.ToByteString();
        };
}
