namespace Custodian.Hsm.Tests.Faults;

/// <summary>Injects return values while the HSM recovers from a failure, or takes a new key up.</summary>
public sealed class CureTests(SoftHsmWithKeys token) : FaultTests(token)
{
    [Fact]
    [Trait("Stage", "hsm-rest")]
    public async Task Operation_AnyCallOfTheCureFailsInAnyWay_SaysNoBlobIsBadAndTheNextOneIsCured()
    {
        var cure = await CureAsync();
        var draws = new Draws("return values at the calls of a cure");

        // Decrypt and UnwrapKey are left out: after the recovery they handle the blob itself, which may be bad.
        foreach (var call in cure.Index().Where(c => c.Item is not (Function.CloseSession or Function.Decrypt or Function.UnwrapKey)))
        {
            ulong[] codes = [.. ErrorCodes.Sample(draws).Where(c => ErrorCodes.ClassOf(c) != HsmErrorClass.Pin)];
            foreach (var code in Effort.IsLong ? codes : [draws.Pick(codes)])
            {
                await CureFailsAsync(call.Index + 1, call.Item, code);
            }
        }
    }

    [Fact]
    public async Task Operation_PinRefusedInTheCureInAnyWay_IsTriedOnceAndNeverAgainByAnyOperation()
    {
        foreach (var code in ErrorCodes.ByClass[HsmErrorClass.Pin])
        {
            await Hsm.DisposeAsync();
            await OpenAsync(EvaluationMode.Hsm);
            ModuleCalls.Logout(SoftHsmToken.Label);
            var logins = module.Calls(Function.Login);
            module.Fail(Function.Login, code);

            // A search without a login finds no key. Every other operation needs one, and says that it is the PIN.
            foreach (var operation in operations.Values.Where(o => o.Name != "Refresh"))
            {
                Assert.Equal(HsmErrorClass.Pin, (await FailureAsync(operation))!.Class);
            }
            Assert.Equal(logins + 1, module.Calls(Function.Login));
        }
    }

    /// <summary>
    /// If any call fails while a new key is tried, new blobs use the key that the inventory names. The next refresh then takes the new key
    /// up.
    /// </summary>
    [Fact]
    [Trait("Stage", "hsm-rest")]
    public async Task Refresh_AnyCallFailsBesideANewKey_MakesNothingUnderAKeyThatWasNotTried()
    {
        IReadOnlyList<TokenKey> former = [.. Token.Rotated.SkipLast(1)];
        await Hsm.RefreshKeysAsync(former);
        module.TakeTrace();
        await Hsm.RefreshKeysAsync(Token.Rotated);
        var calls = module.TakeTrace();
        Assert.Contains(Function.Decrypt, calls);
        var draws = new Draws("return values beside a new key");
        ulong[] codes = [.. ErrorCodes.All];
        var taken = 0;

        foreach (var (call, function) in calls.Index().Where(c => c.Item != Function.CloseSession))
        {
            foreach (var code in Effort.IsLong ? codes : [draws.Pick(codes)])
            {
                var what = $"seed {Effort.Seed}: {function} (call {call + 1}), {ErrorCodes.Describe(code)}";
                await Hsm.RefreshKeysAsync(former);
                module.FailCall(call + 1, new ModuleFault(code));
                var failure = await FailureAsync(async () => await Hsm.RefreshKeysAsync(Token.Rotated));
                module.Heal();

                Assert.True(failure?.Class is not (HsmErrorClass.Ambiguous or HsmErrorClass.Data), $"{what}: {failure}");
                var used = Hsm.Keys.Newest(KeyPurpose.Seal);
                Assert.True(used == 2 || failure is not null || Hsm.Keys.Unused.Count > 0, $"{what}: not taken up, and not told why");
                Assert.True(used == 1 || failure is null, $"{what}: taken up though {failure}");
                Assert.True(BlobVersions.TryRead(await Hsm.SealAsync(new byte[1], new byte[1]), out var versions));
                Assert.Equal(used, versions.Seal);
                taken += used == 2 ? 1 : 0;
                Assert.Equal(2U, (await Hsm.RefreshKeysAsync(Token.Rotated)).Newest(KeyPurpose.Seal));
                Assert.True(module.OpenSessions <= 2, $"{what}: {module.OpenSessions} sessions are open");
            }
        }
        Assert.NotEqual(0, taken);
    }

    private async Task CureFailsAsync(int call, Function function, ulong code)
    {
        var what = $"{function} (call {call}), {ErrorCodes.Describe(code)}";
        var logins = module.Calls(Function.Login);
        await operations["Seal"].Run(Hsm);
        ModuleCalls.Logout(SoftHsmToken.Label);
        module.FailCall(call, new ModuleFault(code));
        var failure = await FailureAsync(operations["Adopt"]);
        module.Heal();

        Assert.True(failure?.Class is not (HsmErrorClass.Ambiguous or HsmErrorClass.Data), $"{what}: {failure}");
        Assert.True(module.OpenSessions <= 2, $"{what}: {module.OpenSessions} sessions are open");
        await operations["Adopt"].Run(Hsm);
        Assert.True(module.Calls(Function.Login) <= logins + 2, $"{what}: {module.Calls(Function.Login) - logins} logins");
    }

    /// <summary>The calls of an adoption that has lost its login.</summary>
    private async Task<IReadOnlyList<Function>> CureAsync()
    {
        await operations["Seal"].Run(Hsm);
        ModuleCalls.Logout(SoftHsmToken.Label);
        module.TakeTrace();
        await operations["Adopt"].Run(Hsm);
        var calls = module.TakeTrace();
        Assert.Contains(Function.Login, calls);
        Assert.Equal(3, calls.Count(function => function == Function.FindObjectsInit));
        return calls;
    }
}
