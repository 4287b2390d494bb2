using System.Text.Json;

namespace Custodian.Cli.Tests.Harness;

/// <summary>Tests that run <c>custody</c> with scripted nodes.</summary>
public abstract class CustodyTests : IAsyncLifetime
{
    private protected CustodyAtNodes Custody { get; private set; } = null!;

    private protected ScriptedSet Set => Custody.Set;

    private protected TemporaryFolder Folder => Custody.Folder;

    public async ValueTask InitializeAsync() => Custody = await CustodyAtNodes.StartAsync();

    public async ValueTask DisposeAsync() => await Custody.DisposeAsync();

    private protected async Task EnrolAsync(string secret = "secret") =>
        (await Set.EnrolAsync("the private key\n"u8.ToArray(), secret)).Dispose();

    private protected Task<(int Status, JsonElement Result)> RunAsync(string input, string command, params string[] arguments) =>
        Custody.RunAsync(input, command, arguments);
}
