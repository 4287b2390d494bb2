namespace Custodian.Hsm.Tests.Vendors;

/// <summary>
/// The HSM tries out whether the caller or the module makes the IVs. If that changes, sealing in the old way fails, and every existing blob
/// still opens.
/// </summary>
public sealed class IvOriginTests : IDisposable
{
    private const string Caller = "";
    private const string Written = "iv-written";
    private const string Appended = "iv-appended";

    private static readonly byte[] Aad = [7];
    private static readonly byte[] Secret = [1, 2, 3];

    private readonly VendorToken token = new("module.so");

    public void Dispose() => token.Dispose();

    [Theory]
    [InlineData(Caller, nameof(Caller))]
    [InlineData(Written, nameof(Written))]
    [InlineData(Appended, nameof(Appended))]
    public void Trial_ModuleOfEachWay_IsTold(string vendor, string expected)
    {
        VendorModule.BehaveAs(token.ModulePath, vendor);
        using var connection = TokenConnection.Open(token.Options());

        Assert.Equal(expected, connection.IvOrigin.ToString());
    }

    /// <summary>
    /// An update of the HSM can cause this while the node serves. In the change from "Written" to "Caller", the module uses the zeros in
    /// the IV field as the IV. A blob with such an IV must not be returned.
    /// </summary>
    [Theory]
    [InlineData(Caller, Written)]
    [InlineData(Caller, Appended)]
    [InlineData(Written, Caller)]
    [InlineData(Written, Appended)]
    [InlineData(Appended, Caller)]
    [InlineData(Appended, Written)]
    public async Task Seal_ModuleThatChangedItsWay_FailsUntilItIsReopenedAndAllOpens(string before, string after)
    {
        VendorModule.BehaveAs(token.ModulePath, before);
        await token.CreateKeysAsync(EvaluationMode.Memory);
        byte[] old;
        await using (var hsm = await OpenAsync())
        {
            old = await hsm.SealAsync(Secret, Aad);
            VendorModule.BehaveAs(token.ModulePath, after);

            var failure = await Assert.ThrowsAsync<HsmException>(async () => await hsm.SealAsync(Secret, Aad));
            var probe = await Assert.ThrowsAsync<HsmException>(async () => await hsm.ProbeAsync(CancellationToken.None));

            Assert.All([failure, probe], refused => Assert.Equal(HsmErrorClass.Fatal, refused.Class));
            Assert.Equal(Secret, await hsm.OpenAsync(old, Aad));
        }

        await using var again = await OpenAsync();
        var next = await again.SealAsync(Secret, Aad);

        Assert.Equal(Secret, await again.OpenAsync(old, Aad));
        Assert.Equal(Secret, await again.OpenAsync(next, Aad));
        Assert.Equal(after == Appended ? 2 : 1, next[2]);
    }

    private Task<LocalHsm> OpenAsync() => LocalHsm.OpenAsync(token.Options(evaluation: EvaluationMode.Memory), CancellationToken.None);
}
