using Custodian.Hsm.Tests.Isolation;

namespace Custodian.Hsm.Tests.Faults;

/// <summary>
/// A failure affects only its own operation. Operations that run at the same time give correct results during the recovery.
/// </summary>
public sealed class UndisturbedCallersTests(SoftHsmWithKeys token) : IClassFixture<SoftHsmWithKeys>
{
    [Theory]
    [InlineData(nameof(Function.Decrypt))]
    [InlineData(nameof(Function.UnwrapKey))]
    [InlineData(nameof(Function.DeriveKey))]
    public async Task Evaluate_EachCodeMeetsOneOfManyCallers_FailsThatOneAloneOrNone(string at)
    {
        var function = Enum.Parse<Function>(at);
        using var module = new InterceptedModule();
        await using (var hsm = await LocalHsm.OpenAsync(token.Options(sessions: 4), CancellationToken.None))
        {
            var record = await KnownRecord.MakeAsync(hsm);

            foreach (var code in ErrorCodes.Sample(new Draws($"return values among many callers of {at}")))
            {
                // All calls end before the next fault is set. Otherwise a call that recovers could meet that one, too.
                module.Fail(function, code);
                var outcomes = await Task.WhenAll(Enumerable.Range(0, Effort.Times(16, 50)).Select(_ => record.TryEvaluateAsync(hsm)));

                HsmErrorClass[] expected = Expected(function, code) is { } one ? [one] : [];
                Assert.Equal(expected, outcomes.OfType<HsmException>().Select(failure => failure.Class));
            }

            Assert.InRange(module.OpenSessions, 1, 5);
        }
        Assert.Equal(0, module.OpenSessions);
    }

    private static HsmErrorClass? Expected(Function function, ulong code) =>
        (function == Function.DeriveKey ? ErrorCodes.ClassOf(code) : ErrorCodes.ClassOfBlob(code)) switch
        {
            HsmErrorClass.Session or HsmErrorClass.Login or HsmErrorClass.Handle => null,
            HsmErrorClass.Data or HsmErrorClass.Ambiguous => function == Function.DeriveKey ? HsmErrorClass.Fatal : HsmErrorClass.Data,
            var itself => itself,
        };
}
