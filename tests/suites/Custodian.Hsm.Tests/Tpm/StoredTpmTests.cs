namespace Custodian.Hsm.Tests.Tpm;

/// <summary>A clone file lies in a safe for years. These files and this record must open in every later version.</summary>
public sealed class StoredTpmTests : TpmMachine
{
    private const string Blob = """
        AQIDAQAAAAEAAAABN5VlP5aEH14E7WwjRGKGDh2Y1c35rH5ockupPvXgkdRcFBcCZcp5tbL8+qTRfdQERbSjdoGeY9JKsDHaQFOSShpYl7HedIPLUBpteShn
        Nyg0z6r9JpsNF/mq/uv4GbZijucdVuHg445/bW9NYUUedFdNgMQDbFGnOwQRRaElFbTu9MxFwiCIXrcSEHdX/ttZ86Oq9Me+WPRBhFD/RpxAQpPPD54dM4q+
        DLUHxRcT8l1wee8WBjpw0ciZNGZMiHWaBhyvOhYcdAM/npGDWmPFsQEykr/1+GKm8oDFl5wp4oCVGX6dM9iIR9avX16/JPjqPl2ptqanfmQHbdTPezYJp4S3
        Ft+ccyzGDo/eccGxUNAL/kgYuaIfY2nWfEFrPlzXPXtnqLo17K4edHKj66pKcJ6UbbYTninIRdBWknBMvmuEOGmOMNoFd92xroT8mXLzI0GigS9yYnMJ1a+i
        3mtLPwrMbbCczDpqDw==
        """;

    private const string Evaluated = "1f0d60075d76dbcea57543c564da63efeeb9171cee83eaa221574342d55ec054";

    [Fact]
    public async Task Import_StoredCloneFileBesideItsKeyFile_OpensTheStoredRecord()
    {
        File.Copy(Repository.PathOf("tests/suites/Custodian.Hsm.Tests/Tpm/stored-keys.json"), KeyFile);

        var keys = Import(Repository.PathOf("tests/suites/Custodian.Hsm.Tests/Tpm/stored-clone.json"));

        await using var hsm = await OpenAsync(keys.Fit);
        await new TpmRecord(Convert.FromBase64String(Blob), Convert.FromHexString(Evaluated)).AssertEvaluatesAsync(hsm);
    }
}
