using Custodian.Hsm.Tpm;

namespace Custodian.Hsm.Tests.Tpm;

/// <summary>What crosses a TPM's bus, and what happens when the TPM fails.</summary>
public sealed class TpmUseTests : TpmMachine
{
    [Fact]
    public async Task Evaluate_Record_TakesThreeCommandsAndSparesTheNextProbe()
    {
        await CreateKeysAsync();
        await using var hsm = await OpenAsync();
        var record = await TpmRecord.MakeAsync(hsm);
        uint[] evaluation = [TpmExchange.Load, TpmExchange.EcdhZGen, TpmExchange.FlushContext];
        Tpm.Exchanges.Clear();

        await record.AssertEvaluatesAsync(hsm);
        await hsm.ProbeAsync(CancellationToken.None);
        await hsm.RefreshKeysAsync(Made);
        Assert.Equal(evaluation, Tpm.Exchanges.Select(exchange => exchange.Code));

        await hsm.ProbeAsync(CancellationToken.None);
        Assert.Equal([.. evaluation, .. evaluation], Tpm.Exchanges.Select(exchange => exchange.Code));
    }

    [Fact]
    public async Task Connection_IdleForASecond_HoldsNoSessionAndThenEncryptsAgain()
    {
        await CreateKeysAsync();
        await using var hsm = await OpenAsync();
        var record = await TpmRecord.MakeAsync(hsm);
        uint[] Sessions() => Options.Connect(link => link.Handles(0x0200_0000));
        Assert.Single(Sessions());

        Clock.Advance(TimeSpan.FromSeconds(1));

        Assert.Empty(Sessions());
        var evaluation = await record.EvaluateAsync(hsm, P256.NewPoint());
        Assert.DoesNotContain(Tpm.Exchanges, exchange => exchange.Response.AsSpan().IndexOf(evaluation.Evaluated) >= 0);
        await record.AssertEvaluatesAsync(hsm);
    }

    [Fact]
    public async Task Bus_FromInitToAnEvaluation_ShowsNoSecret()
    {
        await CreateKeysAsync();
        await using var hsm = await OpenAsync();
        var point = P256.NewPoint();
        var evaluation = await (await TpmRecord.MakeAsync(hsm)).EvaluateAsync(hsm, point);
        byte[] bus = [.. Tpm.Exchanges.SelectMany(exchange => exchange.Command.Concat(exchange.Response))];
        using var clone = CloneFile.Read(NewestClone, Options.Passphrase!);
        var sealKey = Unseal(clone, ChildKey.Read(clone.Children[0].Stored));

        byte[][] secrets =
        [
            Options.Pin.Bytes.ToArray(),
            Options.HashPin(),
            sealKey,
            evaluation.Evaluated,
            .. clone.Parents.SelectMany(parent => parent.Secret!.Chunk(32)),
            .. clone.Children.Select(child => ChildKey.Read(child.Stored).Password),
        ];
        Assert.All(secrets, secret => Assert.Equal(-1, bus.AsSpan().IndexOf(secret.AsSpan(..12))));

        // The search finds what does cross the bus in the clear.
        Assert.NotEqual(-1, bus.AsSpan().IndexOf(clone.Home.Area));
    }

    [Fact]
    public async Task Evaluate_PointOffTheCurve_IsDataAndDisturbsNothing()
    {
        await CreateKeysAsync();
        await using var hsm = await OpenAsync();
        var record = await TpmRecord.MakeAsync(hsm);

        var failure = await Assert.ThrowsAsync<HsmException>(() => record.EvaluateAsync(hsm, [.. P256.Generator[..^1], 0]));

        Assert.Equal(HsmErrorClass.Data, failure.Class);
        await record.AssertEvaluatesAsync(hsm);
    }

    [Fact]
    public async Task Evaluate_PowerCutAgainAndAgain_FailsMeanwhileAndLocksNothing()
    {
        await CreateKeysAsync();
        await using var hsm = await OpenAsync();
        var record = await TpmRecord.MakeAsync(hsm);

        // With keys that count for its lockout, this TPM would refuse them after three.
        for (var cut = 0; cut < 5; cut++)
        {
            Tpm.SwitchOff();
            await Tpm.SwitchOnAsync();
            await record.AssertEvaluatesAsync(hsm);
        }
        Tpm.SwitchOff();

        await AssertFailsAsync(HsmErrorClass.Fatal, "does not answer", () => record.AssertEvaluatesAsync(hsm));
        await AssertFailsAsync(HsmErrorClass.Fatal, "does not answer", () => hsm.ProbeAsync(CancellationToken.None).AsTask());
        await Tpm.SwitchOnAsync();
        await record.AssertEvaluatesAsync(hsm);
    }

    [Fact]
    public async Task Open_TpmFullOfWhatKilledProcessesLeft_RemovesThat()
    {
        await CreateKeysAsync();
        foreach (var _ in Enumerable.Range(0, 3))
        {
            var killed = TpmLink.Open(Tpm.Tcti);
            killed.StartSession(killed.CreatePrimary().Key);
        }

        await using var hsm = await OpenAsync();

        await (await TpmRecord.MakeAsync(hsm)).AssertEvaluatesAsync(hsm);
    }

    [Fact]
    public async Task Rotate_WhileAnotherConnectionEvaluates_DisturbsNeither()
    {
        await CreateKeysAsync();
        await using var hsm = await OpenAsync();
        var record = await TpmRecord.MakeAsync(hsm);
        Tpm.Exchanges.Clear();

        var rotation = Task.Run(() => Rotate(KeyPurpose.Wrap));
        while (!rotation.IsCompleted)
        {
            await record.AssertEvaluatesAsync(hsm);
        }
        await rotation;

        // No command failed for lack of a slot.
        Assert.DoesNotContain(Tpm.Exchanges, exchange => exchange.Response is [.., 0x09, 0x02 or 0x03] and { Length: 10 });
    }

    [Fact]
    public async Task Open_WrongPin_SaysSoAndTheRightOneStillWorks()
    {
        await CreateKeysAsync();
        using var wrong = new HsmPin("another PIN that is long enough"u8);

        foreach (var _ in Enumerable.Range(0, 4))
        {
            await AssertFailsAsync(HsmErrorClass.Pin, "refuses the PIN", () => LocalHsm.OpenAsync(Options with { Pin = wrong }, default));
        }

        await using var hsm = await OpenAsync();
    }

    [Fact]
    public async Task Open_MissingDeviceOrKeyFile_NamesIt()
    {
        await AssertFailsAsync(HsmErrorClass.Fatal, $"{KeyFile} is missing", () => OpenAsync());
        await CreateKeysAsync();
        var elsewhere = Options with { Tcti = $"device:{Folder["tpmrm0"]}" };
        await AssertFailsAsync(HsmErrorClass.Fatal, $"There is no device {Folder["tpmrm0"]}", () => LocalHsm.OpenAsync(elsewhere, default));

        // Not even root may open a folder for writing.
        Directory.CreateDirectory(Folder["tpmrm0"]);
        await AssertFailsAsync(HsmErrorClass.Fatal, $"may not use {Folder["tpmrm0"]}", () => LocalHsm.OpenAsync(elsewhere, default));
        await File.WriteAllTextAsync(KeyFile, "{}");
        await AssertFailsAsync(HsmErrorClass.Fatal, $"{KeyFile} is damaged", () => OpenAsync());
    }

    [Fact]
    public async Task Create_ShortPinOrOwnerWithPassword_NamesItAndLeavesNothing()
    {
        using var shortPin = new HsmPin("1234"u8);
        await AssertFailsAsync(HsmErrorClass.Fatal, "20 random characters", () =>
            TokenKeys.CreateAsync(Options with { Pin = shortPin }, default)
        );
        Assert.Equal(0, (await Tpm.ToolAsync("changeauth", "-c", "owner", "a password")).Status);

        await AssertFailsAsync(HsmErrorClass.Fatal, "owner hierarchy has a password", () => CreateKeysAsync());

        Assert.Equal([EmulatorLock.FileName], Folder.Names());
        Assert.Empty(await Tpm.PersistentAsync());
    }

    /// <summary>Another program reads the attributes. Without a policy, no command gives a key out.</summary>
    [Theory]
    [InlineData(true, "userwithauth|adminwithpolicy|noda|restricted|decrypt")]
    [InlineData(false, "fixedtpm|fixedparent|sensitivedataorigin|userwithauth|adminwithpolicy|noda|restricted|decrypt")]
    public async Task Parents_AsTheTpmShowsThem_HaveTheirAttributesAndNoPolicy(bool hasClone, string attributes)
    {
        await CreateKeysAsync(hasClone);

        var handles = await Tpm.PersistentAsync();

        Assert.Equal(2, handles.Length);
        Assert.Equal(hasClone ? 1 : 0, CloneFile.FindIn(Folder.Path).Length);
        foreach (var handle in handles)
        {
            var (_, said) = await Tpm.ToolAsync("readpublic", "-c", handle);
            Assert.Contains($"value: {attributes}\n", said, StringComparison.Ordinal);
            Assert.DoesNotContain("authorization policy", said, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Examine_BeforeInitAfterItAndAfterAClear_SaysWhatIsThere()
    {
        var before = await TokenKeys.ExamineAsync(Options, default);
        Assert.Empty(await Tpm.PersistentAsync());
        await CreateKeysAsync();
        var after = await TokenKeys.ExamineAsync(Options, default);
        await Tpm.ToolAsync("clear");
        var cleared = await TokenKeys.ExamineAsync(Options, default);

        Assert.All(before.Parts, part => Assert.Equal(Fitness.Good, part.Fitness));
        Assert.Contains(
            $"{NewestClone} is still on this machine; copy it",
            Assert.Single(after.Parts, part => part.Fitness != Fitness.Good).Found,
            StringComparison.Ordinal
        );
        Assert.True(after.CanServe);
        Assert.Contains(
            "it was cleared",
            Assert.Single(cleared.Parts, part => part.Fitness == Fitness.Unfit).Found,
            StringComparison.Ordinal
        );
    }

    private static async Task AssertFailsAsync(HsmErrorClass expected, string words, Func<Task> operation)
    {
        var failure = await Assert.ThrowsAsync<HsmException>(operation);
        Assert.Contains(words, failure.Message, StringComparison.Ordinal);
        Assert.Equal(expected, failure.Class);
    }

    private byte[] Unseal(TpmKeySet keys, ChildKey seal) =>
        Options.Connect(link =>
        {
            using var loaded = link.Load(TpmSession.OpenHome(link, Options, keys), seal);
            var key = new byte[32];
            link.Unseal(loaded.Key, key);
            return key;
        });
}
