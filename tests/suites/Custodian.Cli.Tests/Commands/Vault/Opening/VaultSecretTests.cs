using System.Text.Json.Nodes;

namespace Custodian.Cli.Tests.Commands.Vault.Opening;

/// <summary><c>custody vault</c> asks the custodians for the key that opens the vault, and the user has made a fresh start.</summary>
public sealed class VaultSecretTests : IAsyncLifetime
{
    private readonly CustodyAtHome _home = new();
    private CustodyAtNodes _custodians = null!;
    private TestVault _vault = null!;

    public async ValueTask InitializeAsync()
    {
        (_custodians, _vault) = (await CustodyAtNodes.StartAsync(), await TestVault.StartAsync());
        string key = _custodians.Folder.Write("key.pem", SampleKey.Of("private"));
        await _custodians.RunAsync("first secret\n", "enroll", "--key", key);
        await _custodians.RunAsync("second secret\n", "start-over", "--key", key);
    }

    public async ValueTask DisposeAsync()
    {
        await _custodians.DisposeAsync();
        await _vault.DisposeAsync();
        _home.Dispose();
    }

    [Theory]
    [InlineData("first secret", 0)]
    [InlineData("second secret", 1)]
    public async Task Open_RightSecretOfTheNamedKey_OpensTheVault(string secret, int freshStart) =>
        Assert.Equal(ExitCode.Done, (await OpenAsync(secret, "--started-over", $"{freshStart}")).Status);

    [Fact]
    public async Task Open_WrongSecretOfTheNamedKey_DoesNotSayThatTheDeviceChoseIt()
    {
        var (status, messages) = await OpenAsync("first secret", "--started-over", "1");

        Assert.Equal(ExitCode.WrongSecret, status);
        Assert.DoesNotContain("--started-over", messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Open_SecretOfTheSecondKey_SaysHowToNameIt()
    {
        var (status, messages) = await OpenAsync("second secret");

        Assert.Equal(ExitCode.WrongSecret, status);
        Assert.Contains("run the same command with --started-over 1", messages, StringComparison.Ordinal);
    }

    /// <summary>A change of key and secret was cut off, and the person types the former secret out of habit.</summary>
    [Fact]
    public async Task Open_FormerSecretOfAnotherKey_WarnsAndNamesTheNewSecret()
    {
        _custodians.Set.Subject = "another person";
        await _custodians.Set.EnrolAndDieInAKeyChangeAsync("Retire", 0, newSecret: "new secret");

        var (status, messages) = await OpenAsync("secret");

        Assert.Equal(ExitCode.Conflict, status);
        Assert.Contains("this was the old one", messages, StringComparison.Ordinal);
        Assert.Contains("with the new secret first", messages, StringComparison.Ordinal);
    }

    /// <summary>Its server could use up the person's attempts with that custodian's token.</summary>
    [Fact]
    public async Task List_VaultCallsItselfACustodianOfTheNamedSet_IsRefused()
    {
        string address = _vault.OptionsFor("anna").Address.GetLeftPart(UriPartial.Authority);
        string vault = _home.Folder.Write("vault.json", $$"""{ "vault_id": "node-1", "address": "{{address}}" }""");

        var (status, _, messages) = await _home.RunAsync(
            ["vault", "list", "--vault", vault, "--set", _custodians.Folder["set.json"], "--tokens-env", "TOKENS", "--secret-stdin"],
            input: "first secret\n",
            variables: ("TOKENS", _custodians.Tokens())
        );

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains("one of your custodians", messages, StringComparison.Ordinal);
    }

    private async Task<(int Status, string Messages)> OpenAsync(string secret, params string[] options)
    {
        using CustodyWithVault place = new(_vault.OptionsFor("anna"), "anna");
        var tokens = JsonNode.Parse(_custodians.Tokens())!.AsObject();
        tokens["test-vault"] = TestTokens.For("test-vault", "anna");
        string[] where = ["--vault", place.Folder["vault.json"], "--set", _custodians.Folder["set.json"], "--tokens-env", "TOKENS"];
        var (status, _, messages) = await _home.RunAsync(
            ["vault", "contact", .. where, "--secret-stdin", .. options],
            input: secret + "\n",
            variables: ("TOKENS", tokens.ToJsonString())
        );
        return (status, messages);
    }
}
