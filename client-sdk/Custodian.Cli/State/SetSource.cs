using System.Net;
using Custodian.Cli.Kit;

namespace Custodian.Cli.State;

/// <summary>Reads a set with the files beside it, from a folder or from a web server, or a recovery kit.</summary>
internal sealed class SetSource(CommandEnvironment environment, Reporter reporter)
{
    /// <summary>The most that a web server may send for one file.</summary>
    internal const int MaxBytes = 1024 * 1024;

    private const int MaxRedirects = 5;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>Whether a source is an address and no file.</summary>
    internal static bool IsAddress(string source) => source.Contains("://", StringComparison.Ordinal);

    /// <summary>Whether a source looks like an address without its <c>https://</c>, which browsers hide.</summary>
    internal static bool IsBareAddress(string source) =>
        source.Contains('/', StringComparison.Ordinal)
        && Uri.TryCreate($"https://{source}", UriKind.Absolute, out Uri? address)
        && address.HostNameType == UriHostNameType.Dns
        && address.Host.Trim('.').Contains('.', StringComparison.Ordinal);

    /// <summary>Reads a set.</summary>
    /// <param name="source">A file, or an https address.</param>
    /// <exception cref="CommandFailedException">It cannot be read.</exception>
    internal async Task<FoundSet> ReadAsync(string source, CancellationToken cancellation)
    {
        try
        {
            return IsAddress(source)
                ? new FoundSet(source, await FromWebAsync(AddressOf(source), cancellation))
                : await FromFileAsync(source, cancellation);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Usage($"cannot read {source}: {Wording.OfFile(error)}", "check the name of the file");
        }
    }

    private static async Task<FoundSet> FromFileAsync(string path, CancellationToken cancellation)
    {
        string folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? "";
        string text = await File.ReadAllTextAsync(path, cancellation);
        if (KitContent.Find(text) is { } kit)
        {
            return new FoundSet(kit.Source ?? path, kit.Copy);
        }

        SetCopy copy = await SetCopy.ReadAsync(
            text,
            async (name, token) =>
                File.Exists(Path.Combine(folder, name)) ? await File.ReadAllTextAsync(Path.Combine(folder, name), token) : null,
            cancellation
        );
        return new FoundSet(path, copy);
    }

    private static Uri AddressOf(string source) =>
        Uri.TryCreate(source, UriKind.Absolute, out Uri? address) && address.Scheme == Uri.UriSchemeHttps
            ? address
            : throw CommandFailedException.Usage($"{source} is no https address", "it begins with https://; copy it from the app again");

    /// <summary>Reads one text from a web server.</summary>
    /// <exception cref="CommandFailedException">It cannot be read.</exception>
    internal async Task<string> ReadTextAsync(Uri address, CancellationToken cancellation)
    {
        using HttpClient http = NewClient();
        return await GetAsync(http, address, cancellation) ?? throw Unreadable(address, "there is no such file");
    }

    private HttpClient NewClient() =>
        new(environment.NewWebHandler()) { MaxResponseContentBufferSize = MaxBytes, Timeout = environment.Timeouts.For(Patience) };

    private async Task<SetCopy> FromWebAsync(Uri address, CancellationToken cancellation)
    {
        using HttpClient http = NewClient();
        string set = await GetAsync(http, address, cancellation) ?? throw Unreadable(address, "there is no such file");
        return await SetCopy.ReadAsync(set, (name, token) => GetAsync(http, Beside(address, name), token), cancellation);
    }

    /// <summary>The address of a file beside the set file. The set file may not lead to another server.</summary>
    private static Uri Beside(Uri address, string name) =>
        Uri.TryCreate(address, name, out Uri? file) && IsSameServer(address, file)
            ? file
            : throw Unreadable(address, $"it names {name}, which is not on the same server");

    /// <summary>The text at an address; null if the server has none there.</summary>
    private async Task<string?> GetAsync(HttpClient http, Uri address, CancellationToken cancellation)
    {
        using IDisposable wait = reporter.Wait(address.Host);
        Uri next = address;
        for (int i = 0; i <= MaxRedirects; i++)
        {
            using HttpResponseMessage response = await SendAsync(http, next, cancellation);
            if (response.StatusCode == HttpStatusCode.NotFound)
            {
                return null;
            }

            if (response.IsSuccessStatusCode)
            {
                return await response.Content.ReadAsStringAsync(cancellation);
            }

            next = response.Headers.Location is { } target
                ? new Uri(next, target)
                : throw Unreadable(address, $"the server answered with status {(int)response.StatusCode}");
            if (!IsSameServer(address, next))
            {
                throw Unreadable(address, $"the server sends us to another one, {next.Host}");
            }
        }

        throw Unreadable(address, "the server sends us in circles");
    }

    private static async Task<HttpResponseMessage> SendAsync(HttpClient http, Uri address, CancellationToken cancellation)
    {
        try
        {
            return await http.GetAsync(address, cancellation);
        }
        catch (HttpRequestException error)
        {
            throw Unreadable(
                address,
                error.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded
                    ? $"it is larger than {MaxBytes / 1024} KiB"
                    : Wording.Of(error.InnerException ?? error)
            );
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw Unreadable(address, $"the server did not answer within {Wording.Duration(http.Timeout)}");
        }
    }

    private static bool IsSameServer(Uri one, Uri other) =>
        one.GetLeftPart(UriPartial.Authority) == other.GetLeftPart(UriPartial.Authority);

    private static CommandFailedException Unreadable(Uri address, string why) =>
        new(ExitCode.Failed, "setup_unreadable", $"cannot read {address}: {why}", "check the address and your connection, and try again");
}
