using System.Text.Json;
using Custodian.Cli.State.Logins;

namespace Custodian.Cli.State.Keys;

/// <summary>
/// Checks the files of the state that <see cref="SavedKeyFile"/> needs. If one is damaged, a person types the secret instead. A script
/// cannot do that, so it must learn the cause.
/// </summary>
internal static class KeyFileNotes
{
    /// <exception cref="CommandFailedException">One of the files cannot be used.</exception>
    internal static void RefuseDamaged(StateFolder folder)
    {
        Check(folder[TokenUser.FileName]);
        Check(folder["accounts"]);
    }

    private static void Check(string path)
    {
        try
        {
            if (Directory.Exists(path))
            {
                Array.ForEach(Directory.GetFileSystemEntries(path), Check);
            }
            else if (File.Exists(path) && FindDamage(path) is { } damage)
            {
                throw Refusal(path, damage);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            throw Refusal(path, Wording.OfFile(error));
        }
    }

    private static string? FindDamage(string path)
    {
        const string Damaged = "it is damaged";
        switch (Path.GetFileName(path), Path.GetExtension(path))
        {
            case (SavedAccount.KeyFileNote, _):
                string keyFile = SharedFile.ReadText(path, ReadLimit.Small);
                return File.Exists(keyFile) ? null : $"it names \"{Wording.Line(keyFile)}\", and there is no such file";
            case (TokenUser.FileName or SavedAccount.RootsNote, _):
                return JsonNode.Parse(SharedFile.ReadText(path, ReadLimit.Small)) is JsonObject ? null : Damaged;
            case (_, KeptKey.MacSuffix):
                return KeyMac.Parse(SharedFile.ReadText(path, ReadLimit.Small)) is null ? Damaged : null;
            case (_, SavedAccount.KeySuffix):
                using (SecretBytes? ownerKey = SecretFile.Read(path, OwnerKeyFile.Parse))
                {
                    return ownerKey is null ? Damaged : null;
                }
            default:
                return null;
        }
    }

    private static CommandFailedException Refusal(string path, string why) =>
        CommandFailedException.Usage(
            $"custody cannot find your key's file, because {path} cannot be used: {why}",
            "if it belongs to root, make it yours with chown; else run custody recover FILE, or pass the secret with --secret-stdin"
        );
}
