using System.Security.Cryptography;
using System.Text.Json;
using Custodian.Vault;

namespace Custodian.Cli.State.Setup;

/// <summary>The vault of this device, as <c>custody vault setup</c> keeps it.</summary>
/// <param name="Text">The text of the vault's file.</param>
/// <param name="Certificates">The text of its <c>ca_file</c>; null if it names none.</param>
/// <param name="RootPath">The full name of the file with the root, which stays where it is; null to ask the custodians.</param>
/// <param name="IsOwnRoot">Whether the person keeps the root themselves, and not with their custodians.</param>
internal sealed record SavedVault(string Text, string? Certificates, string? RootPath, bool IsOwnRoot = false)
{
    private const string FileName = "vault.json";

    /// <summary>Recognises the root that the person has named: a salt and an HMAC. Null if the saved file has only a path.</summary>
    public string? RootMac { get; init; }

    /// <summary>The place of the vault.</summary>
    /// <exception cref="FormatException">The text is wrong.</exception>
    internal VaultPlace Place => VaultPlace.Parse(Text, Certificates);

    /// <summary>The same vault with another root. The path is remembered only if it is a <see cref="LastingPath"/>.</summary>
    internal SavedVault WithRoot(string path, ReadOnlySpan<byte> root) =>
        this with
        {
            RootPath = LastingPath.Of(path),
            RootMac = MacOf(RandomNumberGenerator.GetHexString(32), root),
        };

    /// <summary>Whether the person has named a root for this vault, and these bytes may be another one.</summary>
    internal bool MayDifferFrom(ReadOnlySpan<byte> root) =>
        RootMac is null ? RootPath is not null && LastingPath.Of(RootPath) is null : RootMac != MacOf(RootMac.Split(' ')[0], root);

    private static string MacOf(string salt, ReadOnlySpan<byte> root) =>
        $"{salt} {Convert.ToHexString(HMACSHA256.HashData(Encoding.ASCII.GetBytes(salt), root))}";

    /// <summary>Reads a vault's file and the certificates that it names.</summary>
    /// <exception cref="CommandFailedException">It cannot be used.</exception>
    internal static SavedVault Load(string path, string? rootPath)
    {
        try
        {
            string text = SharedFile.ReadText(path, ReadLimit.Small);
            string? certificates = VaultPlace.CertificateFile(text) is { } name
                ? SharedFile.ReadText(Path.Combine(Path.GetDirectoryName(Path.GetFullPath(path)) ?? "", name), ReadLimit.Small)
                : null;
            var vault = new SavedVault(text, certificates, rootPath);
            _ = vault.Place;
            return vault;
        }
        catch (FormatException wrong)
        {
            throw CommandFailedException.Usage($"{path} cannot be used: {wrong.Message}", "get the vault's file again from the app");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Unreadable(path, error, "name the vault's file that comes with the app");
        }
    }

    /// <summary>Whether this device has a vault, even if its file is damaged.</summary>
    internal static bool IsAny(CommandEnvironment environment) => File.Exists(StateFolder.Of(environment)?[FileName]);

    /// <summary>The vault of this device; null if there is none.</summary>
    /// <exception cref="CommandFailedException">The file is damaged.</exception>
    internal static SavedVault? Find(CommandEnvironment environment)
    {
        if (StateFolder.Of(environment)?[FileName] is not { } path || !File.Exists(path))
        {
            return null;
        }

        try
        {
            SavedVault? vault = JsonSerializer.Deserialize(
                SharedFile.ReadBytes(path, ReadLimit.Medium),
                StateJsonContext.Default.SavedVault
            );
            _ = vault?.Place;
            return vault;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException or FormatException)
        {
            throw CommandFailedException.Usage(
                $"{path}, where custody vault setup keeps the vault, cannot be used: {Wording.OfFile(error)}",
                "run custody setup again, or custody vault setup FILE if you got a file for the vault"
            );
        }
    }

    /// <summary>
    /// Refuses a vault that calls itself a custodian of this device, or asks for one's tokens: it could use up the person's attempts there.
    /// </summary>
    /// <exception cref="CommandFailedException">It does.</exception>
    internal static void RefuseCustodian(CommandEnvironment environment, VaultPlace place)
    {
        if (SavedSetup.Find(environment)?.Current.Parse() is { } custodians)
        {
            RefuseCustodian(custodians.Set, custodians.Login, place);
        }
    }

    /// <summary>The same for custodians that the command line names.</summary>
    /// <exception cref="CommandFailedException">It does.</exception>
    internal static void RefuseCustodian(CustodianSet set, CustodianLogin? login, VaultPlace place)
    {
        var name = NodeId.Parse(place.Id.Value);
        bool isApart = login is null || With(login, place) is not null;
        if (isApart && set.Nodes.All(node => node.Id != name))
        {
            return;
        }

        throw CommandFailedException.Usage(
            $"the vault {name} cannot be used: it would get the access tokens of one of your custodians",
            "do not use this file; tell the makers of the app"
        );
    }

    /// <summary>
    /// A login with the vault's tokens in it too, if this device has a vault. A vault that would get a custodian's tokens is left out, so
    /// that it cannot keep the person from logging in.
    /// </summary>
    internal static CustodianLogin Extend(CommandEnvironment environment, CustodianLogin login) =>
        Find(environment)?.Place is { } place ? With(login, place) ?? login : login;

    private static CustodianLogin? With(CustodianLogin login, VaultPlace place)
    {
        try
        {
            return login.With(NodeId.Parse(place.Id.Value), place.Login);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Keeps it. A crash leaves the former vault or this one.</summary>
    /// <exception cref="CommandFailedException">The folder cannot be written.</exception>
    internal void Write(StateFolder folder) =>
        folder.Write(FileName, JsonSerializer.SerializeToUtf8Bytes(this, StateJsonContext.Default.SavedVault));
}
