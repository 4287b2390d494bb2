namespace Custodian.Hsm.Tests.Kms;

/// <summary>Tests how keys in KMS are made, found, examined and retired. The faults come from the proxy in front of moto.</summary>
[Trait("Stage", "hsm-rest")]
public sealed class KmsKeysTests : IDisposable
{
    private readonly KmsAccount account = new();

    public void Dispose() => account.Dispose();

    [Fact]
    public async Task Create_Twice_IsRefusedAndAnotherNodeGetsItsOwnKeys()
    {
        await account.CreateKeysAsync();
        var other = await TokenKeys.CreateAsync(account.Options with { Name = "node-1.eu", Authorised = null }, default);
        account.Moto.PageSize = 3;

        var exist = await Assert.ThrowsAsync<TokenKeysExistException>(account.CreateKeysAsync);

        Assert.Equal(["custodian/seal/1", "custodian/audit/1"], exist.Labels);
        Assert.Equal(other.Select(made => made.Key), (await TokenKeys.ReadAsync(account.Options with { Name = "node-1.eu" }, default)).Fit);
        Assert.Empty(other.Select(made => made.Key).Intersect(account.Authorised));
    }

    [Fact]
    public async Task Create_KmsDoesNotKnowTheNewKeysAtFirst_Waits()
    {
        HashSet<string> seen = [];
        account.Moto.Fault = call =>
            call.Action is not ("ListAliases" or "CreateKey") && seen.Add($"{call.Action} {call.Request["KeyId"]}")
                ? KmsFault.NotFound
                : null;

        var made = await TokenKeys.CreateAsync(account.Hurried, default);

        Assert.Equal(2, account.TakeActions().Count(action => action == "CreateKey"));
        Assert.Equal(made.Select(key => key.Key), (await TokenKeys.ReadAsync(account.Options, default)).Fit);
    }

    [Theory]
    [InlineData("CreateKey")]
    [InlineData("Sign")]
    [InlineData("CreateAlias")]
    public async Task Create_RightIsMissing_NamesItAndCanBeRepeated(string action)
    {
        account.Moto.Fault = call => call.Action == action ? KmsFault.Denied : null;

        var failure = await Assert.ThrowsAsync<HsmException>(() => TokenKeys.CreateAsync(account.Hurried, default));

        Assert.Contains($"lack the right kms:{action}", failure.Message, StringComparison.Ordinal);
        var left = (await account.Moto.AdministerAsync("ListKeys", new { }))["Keys"]!.AsArray();
        Assert.All(left, key => Assert.Contains((string)key!["KeyId"]!, failure.Message, StringComparison.Ordinal));
        account.Moto.Fault = _ => null;
        await account.CreateKeysAsync();
    }

    [Fact]
    public async Task Retire_InterruptedBetweenItsSteps_LeavesAKeyThatIsReported()
    {
        await account.CreateKeysAsync();
        await account.RotateAsync(KeyPurpose.Seal);
        account.Moto.Fault = call => call.Action == "DeleteAlias" ? KmsFault.Denied : null;

        await Assert.ThrowsAsync<HsmException>(() => TokenKeys.RetireAsync(account.Options, account.Authorised[0], default));

        var scheduled = Assert.Single(account.Moto.TakeCalls(), call => call.Action == "ScheduleKeyDeletion");
        Assert.Equal(30, (int)scheduled.Request["PendingWindowInDays"]!);
        var unused = Assert.Single((await TokenKeys.ReadAsync(account.Options, default)).Unused);
        Assert.Contains($"delete {KmsAccount.Alias("seal/1")}", unused.Why, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Retire_SuccessorIsDisabled_IsRefused()
    {
        await account.CreateKeysAsync();
        await account.RotateAsync(KeyPurpose.Seal);
        await account.ChangeAsync("DisableKey", "seal/2");

        await Assert.ThrowsAsync<ArgumentException>(() => TokenKeys.RetireAsync(account.Options, account.Authorised[0], default));

        Assert.DoesNotContain("ScheduleKeyDeletion", account.TakeActions());
    }

    [Theory]
    [InlineData("audit/2", "AWS_KMS", "of another type")]
    [InlineData("seal/2", "EXTERNAL", "imported")]
    public async Task Read_PlantedKey_IsUnusedAndRotationPassesIt(string name, string origin, string words)
    {
        await account.CreateKeysAsync();
        var planted = await account.Moto.AdministerAsync("CreateKey", new { Origin = origin, KeyUsage = "ENCRYPT_DECRYPT" });
        var id = (string?)planted["KeyMetadata"]!["KeyId"];
        await account.Moto.AdministerAsync("CreateAlias", new { AliasName = KmsAccount.Alias(name), TargetKeyId = id });

        var keys = await TokenKeys.ReadAsync(account.Options, default);
        await account.RotateAsync(name == "seal/2" ? KeyPurpose.Seal : KeyPurpose.Audit);

        Assert.Contains(words, Assert.Single(keys.Unused).Why, StringComparison.Ordinal);
        Assert.Equal(3U, account.Authorised[^1].Version);
    }

    [Fact]
    public async Task Examine_BeforeAndAfterInit_CanServeAndWarnsOfMemoryOnly()
    {
        var before = await TokenKeys.ExamineAsync(account.Options, default);
        Assert.Equal(["ListAliases"], account.TakeActions());
        await account.CreateKeysAsync();
        var after = await TokenKeys.ExamineAsync(account.Options, default);

        foreach (var found in (ModuleExamination[])[before, after])
        {
            Assert.True(found.CanServe);
            Assert.StartsWith(
                "in memory",
                Assert.Single(found.Parts, part => part.Fitness != Fitness.Good).Found,
                StringComparison.Ordinal
            );
        }
    }

    [Theory]
    [InlineData("ListAliases")]
    [InlineData("DescribeKey")]
    [InlineData("GetPublicKey")]
    [InlineData("Encrypt")]
    [InlineData("Decrypt")]
    [InlineData("Sign")]
    public async Task Examine_RightIsMissing_NamesIt(string action)
    {
        await account.CreateKeysAsync();
        account.Moto.Fault = call => call.Action == action ? KmsFault.Denied : null;

        var found = await TokenKeys.ExamineAsync(account.Options, default);

        Assert.Contains(found.Parts, part =>
            part.Fitness == Fitness.Unfit && part.Found.Contains($"right kms:{action}", StringComparison.Ordinal)
        );
    }
}
