using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>
/// Runs the same command again directly after the crash, before any recovery. It must finish the operation, replace it, or tell which
/// secret or key to use.
/// </summary>
internal sealed partial class CrashCase
{
    /// <summary>The errors of <c>custody --json</c>, and the ending that each stands for.</summary>
    private static readonly Dictionary<string, SecondRun> Errors = new()
    {
        ["already_enrolled"] = SecondRun.IsEnrolled,
        ["enrolment_unfinished"] = SecondRun.IsPending,
        ["secret_replaced"] = SecondRun.IsOfReplacedRecord,
        ["wrong_secret"] = SecondRun.IsOfAWrongSecret,
        ["no_record"] = SecondRun.FindsNothing,
        ["output"] = SecondRun.HasTheKey,
    };

    private string? _written;

    /// <summary>Runs the operation again with the SDK on a new device.</summary>
    internal async Task<SecondRun> RunAgainAsync()
    {
        await using CustodianClient device = Device();
        try
        {
            bool done = await RetryAfterWaitAsync(() => RunAsync(device, _operation));
            Assert.True(done, "the second run left something");
            return SecondRun.Succeeds;
        }
        catch (CustodyException failure)
        {
            return failure switch
            {
                AlreadyEnrolledException { IsPending: false } => SecondRun.IsEnrolled,
                AlreadyEnrolledException => SecondRun.IsPending,
                EnrollmentRefusedException { IsOfReplacedRecord: true } => SecondRun.IsOfReplacedRecord,
                WrongSecretException { IsCertain: true } => SecondRun.IsOfAWrongSecret,
                RecordNotFoundException => SecondRun.FindsNothing,
                _ => throw new InvalidOperationException("the second run ended as none may", failure),
            };
        }
    }

    /// <summary>Runs the killed <c>custody</c> command again.</summary>
    internal async Task<SecondRun> RunAgainAsync(string input, string[] command)
    {
        ProcessOutcome outcome = await _bench.Realm.CustodyAsync(Subject, input, command);
        if (Error(outcome) == "enrolment_in_progress")
        {
            await _bench.PassAsync(TimeSpan.FromSeconds(JsonNode.Parse(outcome.Output)!["retry_after_seconds"]!.GetValue<int>() + 1));
            outcome = await _bench.Realm.CustodyAsync(Subject, input, command);
        }

        return outcome.ExitCode == 0 ? SecondRun.Succeeds
            : Errors.TryGetValue(Error(outcome), out SecondRun ending) ? ending
            : throw new InvalidOperationException($"the second run ended as none may: {outcome.All}");
    }

    private static string Error(ProcessOutcome outcome) => (string?)JsonNode.Parse(outcome.Output)!["error"] ?? "";

    /// <summary>Runs the command again, and checks that it ends as the state of the nodes requires.</summary>
    /// <returns>Whether the operation is complete now. This is also true if the second run only reports that.</returns>
    private async Task<bool> RunAgainAsync(Func<Task<SecondRun>> again)
    {
        SecondRun expected = await ExpectedAsync();
        Assert.Equal(expected, await again());
        await AssertCountersAsync();
        switch (expected)
        {
            case SecondRun.IsEnrolled or SecondRun.IsPending:
                Assert.True(await OpensAsync(Old), "a record is said to be in the way, and its secret does not recover");
                return false;
            case SecondRun.HasTheKey:
                Assert.Equal(_key, await File.ReadAllBytesAsync(_written!));
                return true;
            case SecondRun.FindsNothing:
                await AssertRemainsBlockEnrolmentAsync();
                return true;
            default:
                return true;
        }
    }

    /// <summary>The required result of the second run, derived from the records that the nodes show before it.</summary>
    private async Task<SecondRun> ExpectedAsync()
    {
        await using CustodianClient device = Device();
        AccountDescription account = await device.DescribeAsync();
        RecordAtNode[] shown = [.. account.AtNodes.Values.SelectMany(held => held)];
        int holding = account.AtNodes.Values.Count(held => held.Length > 0);
        int old = shown.Count(r => r.Record.Generation == 1);
        int nodes = _bench.Realm.Nodes.Count;
        int threshold = _bench.Realm.Threshold;
        return _operation switch
        {
            CrashOperation.Enrol => holding < threshold ? SecondRun.Succeeds
            : shown.Any(r => r.State == Client.RecordState.Active) ? SecondRun.IsEnrolled
            : SecondRun.IsPending,
            CrashOperation.ChangeSecret => old == nodes ? SecondRun.Succeeds
            : old >= threshold ? SecondRun.IsOfReplacedRecord
            : SecondRun.IsOfAWrongSecret,
            CrashOperation.Recover => File.Exists(_written) ? SecondRun.HasTheKey : SecondRun.Succeeds,
            CrashOperation.DeleteBySecret => holding < threshold ? SecondRun.FindsNothing : SecondRun.Succeeds,
            _ => holding == 0 ? SecondRun.FindsNothing : SecondRun.Succeeds,
        };
    }

    /// <summary>
    /// A deletion by secret may stop after n-t+1 nodes. The remaining records no longer recover a key, but they block the next enrolment at
    /// their nodes. Only the owner key or the operators can remove them.
    /// </summary>
    private async Task AssertRemainsBlockEnrolmentAsync()
    {
        await using CustodianClient device = Device();
        Protocol.NodeId[] holding = [.. (await device.DescribeAsync()).AtNodes.Where(n => n.Value.Length > 0).Select(n => n.Key).Order()];
        if (holding.Length > 0)
        {
            var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => device.EnrollAsync(_key, Next));
            Assert.Null(refused.RetryAfter);
            Assert.Equal(holding, refused.Nodes.Where(n => n.Value.Condition == NodeCondition.NotAsked).Select(n => n.Key).Order());
        }
    }

    /// <summary>Runs a command. If the nodes ask it to wait for an unfinished enrolment, runs it again after that time.</summary>
    private async Task<T> RetryAfterWaitAsync<T>(Func<Task<T>> command)
    {
        try
        {
            return await command();
        }
        catch (EnrollmentRefusedException refused) when (refused.RetryAfter is { } wait)
        {
            await _bench.PassAsync(wait + TimeSpan.FromSeconds(1));
            return await command();
        }
    }
}
