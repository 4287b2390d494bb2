namespace Custodian.Cli.Tests.Harness;

/// <summary>Tests that run <c>custody</c> on a device with custodians and a vault.</summary>
public abstract class DeviceWithVaultTests : IAsyncLifetime
{
    /// <summary>A person chooses a new secret.</summary>
    private protected static readonly (string, string)[] NewSecret =
    [
        ("new secret: ", DeviceWithVault.GoodSecret),
        ("once more: ", DeviceWithVault.GoodSecret),
    ];

    private protected DeviceWithVault Device { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Device = await DeviceWithVault.StartAsync();

    public async ValueTask DisposeAsync() => await Device.DisposeAsync();

    /// <summary>Asserts the exit status, and a phrase in anything that the command said.</summary>
    private protected static void AssertSays(int status, string phrase, (int Status, string Output, string Messages) ran)
    {
        Assert.True(ran.Status == status, $"exit status {ran.Status}: {ran.Output}{ran.Messages}");
        Assert.Contains(phrase, ran.Output + ran.Messages, StringComparison.Ordinal);
    }

    private protected Task<(int Status, string Output, string Messages)> StatusAsync() =>
        Device.ScriptAsync("", "status", "--check", "--json");
}
