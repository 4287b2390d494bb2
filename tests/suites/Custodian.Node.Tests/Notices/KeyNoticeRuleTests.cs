using Custodian.Node.Tests.Core;

namespace Custodian.Node.Tests.Notices;

public sealed class KeyNoticeRuleTests
{
    [Fact]
    public void Decide_AfterARestore_TellsNothingOfATypo_AndOfALockOnlyAtTheLast()
    {
        Account account = RestoreRule.Decide(new AccountSketch().Read("A1")).Change!.Next;
        List<string> told = [];
        foreach ((int day, char attempt) in "abcde".Index())
        {
            EvaluateCall call = new(account.Active!.Id, AccountSketch.Attempt(attempt), AccountSketch.Point(attempt));
            Change change = EvaluateRule.Decide(account, call, new AttemptPolicy(), (day + 1) * 86_400_000L).Change!;
            told.Add(string.Concat(KeyNoticeRule.Decide(account, change, isFreshStart: false)));
            account = change.Next;
        }

        Assert.Equal(["", "", "", "KeyAttempts", "KeyLocked"], told);
    }
}
