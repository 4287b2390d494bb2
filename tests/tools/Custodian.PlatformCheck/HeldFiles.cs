using System.Security.Cryptography;

namespace Custodian.PlatformCheck;

/// <summary>Other programs have our files open, as virus scanners and editors do. Only Windows lets that stop a rename or a read.</summary>
internal static class HeldFiles
{
    internal static async Task RefreshToken_WhileAReaderHasTheFile_IsReplaced(string folder)
    {
        (string path, RefreshTokenFile token) = await StoreTokenAsync(folder);

        await HoldBrieflyAsync(path, () => token.WriteAsync("new", CancellationToken.None), hasBegun: () => HasWrittenPart(folder));

        Require(await token.ReadAsync(CancellationToken.None) == "new");
    }

    internal static async Task RefreshToken_WhileAReaderHasTheFile_IsDeleted(string folder)
    {
        (string path, RefreshTokenFile token) = await StoreTokenAsync(folder);

        await HoldBrieflyAsync(path, () => token.WriteAsync(null, CancellationToken.None), hasBegun: () => true);

        Require(!File.Exists(path));
    }

    internal static async Task RefreshToken_IfTheReaderStays_IsNotOverwrittenInPlace(string folder)
    {
        (string path, RefreshTokenFile token) = await StoreTokenAsync(folder);
        using StreamReader reader = new(File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));

        Task writing = Task.Run(() => token.WriteAsync("new", CancellationToken.None));
        await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        Require(await reader.ReadToEndAsync() == "former");
        Require(await token.ReadAsync(CancellationToken.None) == (writing.IsFaulted ? "former" : "new"));
    }

    internal static async Task Custody_WhileAReaderHasTheFile_ReplacesIt(string folder)
    {
        Device device = new(folder);
        device.WriteUnusedServers();
        await device.SetUpAsync();
        await File.WriteAllTextAsync(device["check.ics"], "former");

        await HoldBrieflyAsync(device["check.ics"], () => device.RunAsync("reminder check.ics --force"), () => HasWrittenPart(folder));

        Require(File.ReadAllText(device["check.ics"]).StartsWith("BEGIN:VCALENDAR", StringComparison.Ordinal));
    }

    internal static async Task Custody_WhileAWriterHasItsInputs_ReadsThem(string folder)
    {
        Device device = new(folder);
        device.WriteUnusedServers();
        await File.WriteAllBytesAsync(device["root.key"], RandomNumberGenerator.GetBytes(32));
        using FileStream set = File.Open(device["custodians.json"], FileMode.Open, FileAccess.ReadWrite, FileShare.Read);
        using FileStream vault = File.Open(device["vault.json"], FileMode.Open, FileAccess.ReadWrite, FileShare.Read);
        using FileStream root = File.Open(device["root.key"], FileMode.Open, FileAccess.ReadWrite, FileShare.Read);

        await device.SetUpAsync();
        await device.RunAsync("vault setup vault.json --root root.key --own-root");
    }

    private static async Task<(string Path, RefreshTokenFile Token)> StoreTokenAsync(string folder)
    {
        string path = Path.Combine(folder, "token");
        RefreshTokenFile token = new(path);
        await token.WriteAsync("former", CancellationToken.None);
        return (path, token);
    }

    private static bool HasWrittenPart(string folder) =>
        new DirectoryInfo(folder).GetFiles("*.part").Any(part => part is { Exists: true, Length: > 0 });

    /// <summary>A failed rename gives no signal, so the reader stays for half a second. A slow machine passes more easily.</summary>
    private static async Task HoldBrieflyAsync(string path, Func<Task> change, Func<bool> hasBegun)
    {
        Task changing;
        using (File.OpenRead(path))
        {
            changing = Task.Run(change);
            SpinWait.SpinUntil(() => changing.IsCompleted || hasBegun());
            await changing.WaitAsync(TimeSpan.FromSeconds(0.5), TimeProvider.System).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await changing;
    }
}
