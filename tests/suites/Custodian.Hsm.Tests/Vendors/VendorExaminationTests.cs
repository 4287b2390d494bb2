namespace Custodian.Hsm.Tests.Vendors;

/// <summary>Tests the report for each vendor's HSM: the modes that it allows, and the setting that the operator must change.</summary>
public sealed class VendorExaminationTests
{
    private const string RawEcdh = "derive a raw x-coordinate (ECDH with CKD_NULL)";
    private const string KeyWrap = "wrap and unwrap P-256 keys as RFC 5649";
    private const string PinTaken = "a PIN that the token takes";

    [Theory]
    [InlineData(VendorToken.CloudHsm, RawEcdh, "CKR_MECHANISM_PARAM_INVALID", "AWS CloudHSM has no setting for this")]
    [InlineData(VendorToken.Luna, KeyWrap, "C_WrapKey failed", "partition policy 0 (private key cloning) off")]
    [InlineData(VendorToken.LunaCloud, RawEcdh, "must be sensitive", "Luna Cloud HSM")]
    public async Task Examine_ModuleThatServesInMemoryOnly_SaysWhyAndWhatToSet(string module, string lacking, string why, string advice)
    {
        using var token = new VendorToken(module);

        var found = await ExamineAsync(token);

        Assert.Equal([EvaluationMode.Memory], found.Modes);
        var part = found.Parts.First(part => part.Fitness == Fitness.Unfit);
        Assert.Equal(lacking, part.Needed);
        Assert.Contains(why, part.Found, StringComparison.Ordinal);
        Assert.Contains("--evaluate-in-memory", part.Meaning, StringComparison.Ordinal);
        Assert.Contains(advice, part.Meaning, StringComparison.Ordinal);

        // The report must not say that wrapping fails if only deriving does.
        Assert.Equal(module == VendorToken.CloudHsm, Assert.Single(found.Parts, other => other.Needed == KeyWrap).Found == "does");
    }

    [Fact]
    public async Task Examine_LunaThatWrapsPrivateKeys_ServesBothModes()
    {
        using var token = new VendorToken(VendorToken.LunaExport);

        var found = await ExamineAsync(token);

        Assert.Equal(EvaluationModes.All, found.Modes);
        Assert.True(found.CanServe, string.Join('\n', found.Parts));
    }

    [Fact]
    public async Task Examine_NShield_NamesTheSettingThatShowsKeysOfOtherProcessesUntilItIsMade()
    {
        using var token = new VendorToken(VendorToken.NShield);
        var home = Path.GetDirectoryName(token.ModulePath)!;
        Environment.SetEnvironmentVariable("NFAST_HOME", home);
        try
        {
            var found = await ExamineAsync(token);
            var before = found.Parts[^1];
            await File.WriteAllTextAsync(Path.Combine(home, "cknfastrc"), "CKNFAST_LOADSHARING=1\nCKNFAST_ASSUME_SINGLE_PROCESS=0\n");
            var after = (await ExamineAsync(token)).Parts[^1];

            Assert.Equal(EvaluationModes.All, found.Modes);
            Assert.Equal(Fitness.Weaker, before.Fitness);
            Assert.Equal($"nShield: write CKNFAST_ASSUME_SINGLE_PROCESS=0 into {home}/cknfastrc", before.Meaning);
            Assert.Equal((before.Needed, Fitness.Good), (after.Needed, after.Fitness));
        }
        finally
        {
            Environment.SetEnvironmentVariable("NFAST_HOME", null);
        }
    }

    [Fact]
    public async Task Examine_CloudHsmThatRefusesThePin_SaysWhatAPinIsThere()
    {
        using var token = new VendorToken(VendorToken.CloudHsm);
        using var wrong = new HsmPin("wrong-pin-9876"u8);

        var found = await token.ExamineAsync(pin: wrong);

        Assert.Equal(PinTaken, found.Parts[^1].Needed);
        Assert.Contains("USER:PASSWORD", found.Parts[^1].Meaning, StringComparison.Ordinal);
    }

    private static Task<ModuleExamination> ExamineAsync(VendorToken token) => token.ExamineAsync();
}
