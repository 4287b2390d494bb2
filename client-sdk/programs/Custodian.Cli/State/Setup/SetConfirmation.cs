using Custodian.Protocol.Sets;

namespace Custodian.Cli.State.Setup;

/// <summary>
/// The step from a confirmed set to a new one. It asks the former custodians, and the person if these do not agree (sets.md section 2).
/// </summary>
internal sealed class SetConfirmation(Caller caller)
{
    private readonly CommandEnvironment _environment = caller.Environment;
    private readonly Reporter _reporter = caller.Reporter;

    /// <summary>A device can keep a small change unconfirmed, and can keep its former vault and log keys. An app's build cannot.</summary>
    internal bool IsOfDevice { get; init; }

    internal static Option<string> FingerprintOption() =>
        new("--fingerprint") { Description = "the fingerprint, in place of typing it when asked", HelpName = "TEXT" };

    /// <summary>Says what the new set changes.</summary>
    internal static void Show(Reporter reporter, CustodianSet former, CustodianSet set)
    {
        foreach (string line in SetDifferences.Between(former.ToDraft(), set.ToDraft()))
        {
            reporter.Step($"change: {Wording.Line(line)}");
        }
    }

    /// <param name="confirmed">Null if there is no former set. Only a fingerprint confirms the new one then.</param>
    /// <param name="given">The fingerprint from the command line; null for none.</param>
    /// <returns>What the person's fingerprint covers, and whether the former custodians have confirmed a change.</returns>
    /// <exception cref="CommandFailedException">The new set must not be used.</exception>
    internal async Task<(FingerprintCoverage Typed, bool IsVoted)> RequireAsync(
        SetCopy? confirmed,
        SetCopy found,
        string? given,
        CancellationToken cancellation
    )
    {
        FingerprintQuestion question = new(_environment, found.Fingerprint(), isFirst: confirmed is null, _reporter.IsForPerson);
        FingerprintCoverage typed = given is null ? FingerprintCoverage.Nothing : question.Check(given);
        SetVote? vote = confirmed is null ? null : await AskCustodiansAsync(confirmed.Parse().Set, found.Parse().Set, cancellation);
        if (given is null && (confirmed is null || NeedsFingerprint(confirmed, found, vote)))
        {
            bool isOnlyLoginInDoubt = confirmed is not null && (vote is null || vote.Result == SetVoteResult.Confirmed);
            if (isOnlyLoginInDoubt)
            {
                _reporter.Warn($"the {CustodianLogin.FileName} beside the set differs from the former one, or one of them is missing");
            }

            typed = await question.RequireAsync(cancellation);
        }

        await caller.ObjectAsync(vote?.Result == SetVoteResult.Rejected ? [Objections.SetRejected] : [], cancellation);

        if (!IsOfDevice && typed != FingerprintCoverage.All && found.CompanionsOrNone != CompanionFiles.None)
        {
            string files = string.Join(", ", found.CompanionsOrNone.Names);
            _reporter.Warn($"no vote covers {files}", "before you use these files, compare their fingerprint with a custodian");
        }

        return (typed, vote?.Result == SetVoteResult.Confirmed);
    }

    private bool NeedsFingerprint(SetCopy confirmed, SetCopy found, SetVote? vote)
    {
        (CustodianSet former, CustodianLogin? formerLogin) = confirmed.Parse();
        (CustodianSet set, CustodianLogin? login) = found.Parse();
        return vote is null || (vote.Result == SetVoteResult.Unable && IsOfDevice)
            ? CustodianSet.NeedsFingerprint(former, formerLogin, set, login)
            : vote.NeedsFingerprint(formerLogin, login);
    }

    /// <summary>Null if the set is the same.</summary>
    private async Task<SetVote?> AskCustodiansAsync(CustodianSet former, CustodianSet set, CancellationToken cancellation)
    {
        if (former.Digest == set.Digest)
        {
            _reporter.Step("these are the same custodians as before");
            return null;
        }

        Show(_reporter, former, set);
        CustodianClientOptions options = new() { TimeProvider = _environment.Time };
        _environment.Timeouts.ApplyTo(options);
        SetVote vote;
        using (_reporter.Wait("the former custodians"))
        {
            vote = await SetVote.TakeAsync(former, set, options, cancellation);
        }

        Report(former, vote);
        return vote;
    }

    private void Report(CustodianSet former, SetVote vote)
    {
        IEnumerable<string> lines =
            from node in former.Participants
            group node by vote.Votes[node.Id] into same
            orderby same.Key descending
            select $"{Heading(same.Key)}: {NodeReport.WithOperators(same)}";
        string votes = string.Join("; ", lines);
        switch (vote.Result)
        {
            case SetVoteResult.Confirmed:
                _reporter.Step($"the former custodians confirm this set; {votes}");
                break;
            case SetVoteResult.Rejected:
                _reporter.Warn(
                    $"the former custodians follow another set, so this one may be false; {votes}",
                    Objections.SetRejected.SafeWay
                );
                break;
            case SetVoteResult.Unable:
                _reporter.Warn($"the former custodians cannot confirm a set; {votes}", "a fingerprint from one of them confirms it");
                break;
            default:
                _reporter.Warn($"the former custodians do not confirm this set; {votes}", Objections.SetRejected.SafeWay);
                break;
        }
    }

    private static string Heading(NodeVote vote) =>
        vote switch
        {
            NodeVote.Agrees => "with this set",
            NodeVote.Disagrees => "with another set",
            NodeVote.Unable => "without a set file",
            _ => "no answer",
        };
}
