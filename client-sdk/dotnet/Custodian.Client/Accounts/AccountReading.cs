using System.Collections.ObjectModel;
using Custodian.Client.Operations;

namespace Custodian.Client.Accounts;

/// <summary>Turns what the nodes show into what the caller sees.</summary>
internal static class AccountReading
{
    internal static AccountDescription Describe(Operation operation, AccountView view) =>
        new()
        {
            Record = view.Choice.Chosen is { } chosen ? RecordSummary.Of(chosen.Header) : null,
            Header = view.Choice.Chosen?.Header,
            Absence = view.Choice.Chosen is null ? MissingRecordReason.Explain(operation.Set, view) : null,
            AttemptsLeft = view.Choice.Chosen?.AttemptsLeft ?? 0,
            AttemptsLater = view.Choice.Chosen?.AttemptsLater ?? 0,
            Delay = view.Choice.Chosen?.Wait,
            Attempts = Attempts(view),
            OtherRecords = [.. view.Choice.Others.Select(r => RecordSummary.Of(r.Header))],
            AtNodes = view.Nodes.ToImmutableDictionary(n => n.Node, n => n.Live.Select(AtNode).ToImmutableArray()),
            Nodes = view.Outcomes,
            MissingAt = view.Choice.Chosen is { } held ? view.Lacking(operation.Set, held.Header) : [],
            ExhaustedAt = view.Choice.Chosen is { } used ? view.ExhaustedAt(used.Header) : [],
            UnknownNodes = view.Unknown,
            ForeignAttempts = view.Choice.Chosen is { } record ? record.ForeignAttempts : ReadOnlyDictionary<NodeId, int>.Empty,
        };

    /// <summary>When a secret can be tried at each record that is held.</summary>
    internal static ImmutableArray<RecordAttempts> Attempts(AccountView view) =>
        [
            .. view.ToTry.Select(r => new RecordAttempts(RecordSummary.Of(r.Header), r.AttemptsLeft, r.Wait, view.IsExhausted(r))
            {
                AttemptsLater = r.AttemptsLater,
                IsUnavailable = r.IsUnavailable,
            }),
        ];

    /// <summary>The record to use.</summary>
    /// <exception cref="CustodyException">There is none, or the tokens name different users.</exception>
    internal static HeldRecord ChosenOrThrow(Operation operation, AccountView view)
    {
        ThrowIfTokensDisagree(operation, view.Outcomes);
        return view.Choice.Chosen ?? throw MissingRecordReason.Explain(operation.Set, view);
    }

    /// <exception cref="TokenRejectedException">The tokens name different users: whose record is meant cannot be known.</exception>
    internal static void ThrowIfTokensDisagree(Operation operation, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
    {
        if (operation.TokensDisagree)
        {
            throw new TokenRejectedException("the access tokens name different users", nodes);
        }

        if (!operation.HasAccount)
        {
            throw new TokenRejectedException("no access token names the user", nodes);
        }
    }

    private static RecordAtNode AtNode(ReportedRecord report) =>
        new(RecordSummary.Of(report.Header), (RecordState)(int)report.State, report.AttemptsRemaining, report.Wait)
        {
            IsUnavailable = report.IsUnavailable,
        };
}
