using System.Net;
using System.Security.Authentication;
using Custodian.Cli.Kit;
using Custodian.Platform.Connecting;

namespace Custodian.Cli.State.Setup;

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

    /// <summary>Reads the files of a folder.</summary>
    internal static SetCopy.Neighbour InFolder(string folder) =>
        async (name, cancellation) =>
            File.Exists(Path.Combine(folder, name))
                ? await SharedFile.ReadTextAsync(Path.Combine(folder, name), ReadLimit.Small, cancellation)
                : null;

    /// <summary>Reads the files of a folder, or those under an https address.</summary>
    internal SetCopy.Neighbour InFolderOrAt(string source)
    {
        if (!IsAddress(source))
        {
            return InFolder(source);
        }

        Uri folder = AddressOf($"{source.TrimEnd('/')}/");
        return async (name, cancellation) =>
        {
            using HttpClient http = NewClient();
            return await GetCompanionAsync(http, Beside(folder, name), cancellation);
        };
    }

    /// <summary>Reads a set. Companion files that cannot be used are left out, with a warning.</summary>
    /// <param name="source">A file, or an https address.</param>
    /// <exception cref="CommandFailedException">It cannot be read.</exception>
    /// <exception cref="CustodianSetException">The set has mistakes.</exception>
    internal async Task<FoundSet> ReadAsync(string source, CancellationToken cancellation)
    {
        (string place, SetCopy copy) = await ReadTextsAsync(source, cancellation);
        (CustodianSet set, CustodianLogin? login) = copy.Parse();
        return new FoundSet(place, copy with { Companions = copy.Companions?.Usable(set, login, LeaveOut) });
    }

    /// <summary>Reads the set of <c>--from</c>: its file, or a folder of published files.</summary>
    internal async Task<SetCopy> ReadFormerAsync(string path, CancellationToken cancellation)
    {
        if (IsAddress(path))
        {
            throw CommandFailedException.Usage("--from takes no address, because that server could name any set", "name your own copy");
        }

        return (await ReadAsync(Directory.Exists(path) ? Path.Combine(path, "custodians.json") : path, cancellation)).Copy;
    }

    private async Task<FoundSet> ReadTextsAsync(string source, CancellationToken cancellation)
    {
        try
        {
            return IsAddress(source)
                ? new FoundSet(source, await FromWebAsync(AddressOf(source), cancellation))
                : await FromFileAsync(source, cancellation);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Unreadable(source, error, "check the name of the file");
        }
    }

    private async Task<FoundSet> FromFileAsync(string path, CancellationToken cancellation)
    {
        string folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? "";
        string text = await SharedFile.ReadTextAsync(path, ReadLimit.Medium, cancellation);

        // A set file could hide a kit in one of its texts, and so show this command another set than apps read.
        bool isJson = text.AsSpan().TrimStart().StartsWith('{');
        if (!isJson && KitContent.Find(text) is { } kit)
        {
            return new FoundSet(kit.Source ?? path, kit.Copy);
        }

        // Only a kit may be larger than a set file.
        TooLargeException.ThrowIfPast(path, text.Length, (int)ReadLimit.Small);
        SetCopy copy = await SetCopy.ReadAsync(text, InFolder(folder), cancellation);
        return new FoundSet(path, copy with { Companions = await CompanionFiles.ReadAsync(InFolder(folder), LeaveOut, cancellation) });
    }

    /// <summary>A person who wants the key back must not be stopped by a file that the recovery does not need.</summary>
    private void LeaveOut(string name, string mistake) =>
        reporter.Warn(
            $"the {name} beside the set of custodians is left out: {mistake}",
            "if this happens again, tell the makers of the app"
        );

    private static Uri AddressOf(string source) =>
        Uri.TryCreate(source, UriKind.Absolute, out Uri? address) && address.Scheme == Uri.UriSchemeHttps
            ? address
            : throw CommandFailedException.Usage($"{source} is no https address", "it begins with https://; copy it from the app again");

    /// <summary>Reads one text from a web server.</summary>
    /// <exception cref="CommandFailedException">It cannot be read.</exception>
    internal async Task<string> ReadTextAsync(Uri address, CancellationToken cancellation)
    {
        using HttpClient http = NewClient();
        return await GetAsync(http, address, alsoMissing: null, cancellation) ?? throw Unreadable(address, "there is no such file");
    }

    private HttpClient NewClient() => OutgoingHttp.NewClient(environment.NewWebHandler(), environment.Timeouts.For(Patience), MaxBytes);

    private async Task<SetCopy> FromWebAsync(Uri address, CancellationToken cancellation)
    {
        using HttpClient http = NewClient();
        string set = await GetAsync(http, address, alsoMissing: null, cancellation) ?? throw Unreadable(address, "there is no such file");
        SetCopy copy = await SetCopy.ReadAsync(
            set,
            (name, token) => GetAsync(http, Beside(address, name), alsoMissing: null, token),
            cancellation
        );
        return copy with { Companions = await CompanionFiles.ReadAsync(Companion, LeaveOut, cancellation) };

        Task<string?> Companion(string name, CancellationToken token) => GetCompanionAsync(http, Beside(address, name), token);
    }

    /// <summary>For a file that they do not have, object stores answer 403, and many sites send their start page.</summary>
    private async Task<string?> GetCompanionAsync(HttpClient http, Uri address, CancellationToken cancellation) =>
        await GetAsync(http, address, HttpStatusCode.Forbidden, cancellation) is { } text && !text.AsSpan().TrimStart().StartsWith('<')
            ? text
            : null;

    /// <summary>The address of a file beside the set file. The set file may not lead to another server.</summary>
    private static Uri Beside(Uri address, string name) =>
        Uri.TryCreate(address, name, out Uri? file) && IsSameServer(address, file)
            ? file
            : throw Unreadable(address, $"it names {name}, which is not on the same server");

    /// <summary>The text at an address; null if the server has none there.</summary>
    /// <param name="alsoMissing">Another status than 404 that means the same.</param>
    private async Task<string?> GetAsync(HttpClient http, Uri address, HttpStatusCode? alsoMissing, CancellationToken cancellation)
    {
        using IDisposable wait = reporter.Wait(address.Host);
        Uri next = address;
        for (int i = 0; i <= MaxRedirects; i++)
        {
            using HttpResponseMessage response = await SendAsync(http, next, cancellation);
            if (response.StatusCode == HttpStatusCode.NotFound || response.StatusCode == alsoMissing)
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
                throw Unreadable(
                    address,
                    $"the server sends us to another one, {next.Host}",
                    next.Scheme == Uri.UriSchemeHttps ? $"if the file has moved there, use {next.AbsoluteUri}" : null
                );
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
        catch (HttpRequestException large) when (large.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            throw Unreadable(address, $"it is larger than {MaxBytes / 1024} KiB");
        }
        catch (HttpRequestException refused) when (refused.InnerException is AuthenticationException)
        {
            throw Unreadable(
                address,
                Wording.Of(refused),
                "check the address and this device's clock; if both are right, tell the server's operator"
            );
        }
        catch (HttpRequestException error)
        {
            throw Unreadable(address, Wording.Of(error));
        }
    }

    private static bool IsSameServer(Uri one, Uri other) =>
        one.GetLeftPart(UriPartial.Authority) == other.GetLeftPart(UriPartial.Authority);

    private static CommandFailedException Unreadable(Uri address, string why, string? hint = null) =>
        new(
            ExitCode.Failed,
            "setup_unreadable",
            $"cannot read {address}: {why}",
            hint ?? "check the address and your connection, and try again"
        );
}
