namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>Debian's OpenID provider Glewlwyd on loopback, with the user maria. <c>tests/long.sh</c> unpacks it.</summary>
internal sealed class Glewlwyd : IAsyncDisposable
{
    private static readonly string Source = Path.Combine(Programs.Root, "tests/providers/glewlwyd");

    private readonly TemporaryFolder _folder = new();
    private readonly ChildProcess _process;

    private Glewlwyd(int port) =>
        _process = ChildProcess.Start(
            "node",
            [
                Path.Combine(Source, "provider.mjs"),
                Path.Combine(Programs.Root, "artifacts/glewlwyd"),
                _folder[""],
                $"http://127.0.0.1:{port}/",
            ]
        );

    /// <summary>Its issuer URL.</summary>
    internal string Issuer => _process.Output.SoFar.Trim();

    /// <summary>Starts the provider.</summary>
    /// <param name="port">The only port that it sends a browser back to.</param>
    internal static async Task<Glewlwyd> StartAsync(int port)
    {
        Glewlwyd provider = new(port);
        try
        {
            await provider._process.Output.UntilAsync(text => text.Contains('\n', StringComparison.Ordinal));
            return provider;
        }
        catch (Exception failure)
        {
            string log = provider._process.Error.SoFar;
            await provider.DisposeAsync();
            throw new InvalidOperationException($"Glewlwyd does not start:\n{log}", failure);
        }
    }

    /// <summary>Opens an address in a new Chromium, and logs maria in.</summary>
    internal static async Task LogInAsync(Uri address)
    {
        await using ChildProcess browser = ChildProcess.Start(
            "node",
            [Path.Combine(Source, "browser.mjs"), address.AbsoluteUri, "maria", "a password"]
        );
        Assert.Contains("You can close this page", Expect.Success(await browser.WaitAsync()).Output, StringComparison.Ordinal);
    }

    public async ValueTask DisposeAsync()
    {
        // The script ends the server, unless it is killed.
        _process.Terminate();
        await _process.WaitAsync();
        await _process.DisposeAsync();
        _folder.Dispose();
    }
}
