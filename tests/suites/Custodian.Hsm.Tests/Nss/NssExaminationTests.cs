using Custodian.Hsm.Tests.Examination;

namespace Custodian.Hsm.Tests.Nss;

/// <summary>NSS enforces fewer protections than SoftHSM. The report must name each missing one, and no other.</summary>
public sealed class NssExaminationTests(NssToken token) : IClassFixture<NssToken>
{
    [Fact]
    public async Task Examine_Nss_ServesAndSaysWhatItDoesNotProtect()
    {
        var found = await TokenKeys.ExamineAsync(token.Options, CancellationToken.None);

        Assert.True(found.CanServe, string.Join('\n', found.Parts));
        Assert.Equal(
            ["CKA_EXTRACTABLE off", "CKA_UNWRAP_TEMPLATE", "CKA_COPYABLE off"],
            found.Parts.Where(part => part.Fitness == Fitness.Weaker).Select(part => part.Needed.Split('(', ')')[1])
        );
        Assert.True(found.Speed is { OnePerSecond: > 0, AllPerSecond: > 0 });
    }

    [Theory]
    [Trait("Stage", "hsm-rest")]
    [MemberData(nameof(Lacks.All), MemberType = typeof(Lacks))]
    public async Task Module_LacksAnAbility_IsRefusedByNameByDoctorAndInit(string at, uint code, string ability)
    {
        using var module = new InterceptedModule(NssToken.ModulePath, token.Parameters);
        module.FailEvery(called => called == Enum.Parse<Function>(at) ? new ModuleFault(code) : null);

        var found = await TokenKeys.ExamineAsync(token.Options, CancellationToken.None);
        var init = await Assert.ThrowsAsync<HsmException>(() => TokenKeys.CreateAsync(token.Options, CancellationToken.None));

        Lacks.AssertNamed(ability, code, found);
        Assert.Contains($"does not {ability}", init.Message, StringComparison.Ordinal);
        module.Heal();
        Assert.Empty(await TokenKeys.FindAsync(token.Options, CancellationToken.None));
    }
}
