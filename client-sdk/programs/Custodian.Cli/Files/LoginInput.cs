using System.Text.Json;

namespace Custodian.Cli.Files;

/// <summary>
/// Reads the <c>login.json</c> beside a set file. Other programs have files of this name too, and a person who wants the key back must not
/// be stopped by one.
/// </summary>
internal static class LoginInput
{
    /// <summary>The login of the set; null, after a warning if there is a file, when the command goes on without it.</summary>
    /// <param name="isNeeded">Whether the command stops if the file is a login file with mistakes.</param>
    /// <exception cref="CommandFailedException">The file is needed and cannot be used.</exception>
    internal static CustodianLogin? Read(SetInput set, bool isNeeded, Reporter reporter)
    {
        if (!File.Exists(set.LoginPath))
        {
            return null;
        }

        string mistake;
        try
        {
            string json = SharedFile.ReadText(set.LoginPath, ReadLimit.Small);
            if (!IsLogin(json))
            {
                reporter.Warn($"{set.LoginPath} is ignored: it is no login file of custodians");
                return null;
            }

            return CustodianLogin.Parse(json, set.Set);
        }
        catch (FormatException wrong)
        {
            mistake = wrong.Message;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            mistake = Wording.OfFile(error);
        }

        string message = $"{set.LoginPath} cannot be used: {mistake}";
        const string Hint = "get it again from the app that you enrolled with, or move it away if it is not from there";
        if (isNeeded)
        {
            throw CommandFailedException.Usage(message, Hint);
        }

        reporter.Warn($"{message}; going on without it", Hint);
        return null;
    }

    /// <summary>Whether a text is meant as a login file, with mistakes or without.</summary>
    internal static bool IsLogin(string json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            return document.RootElement is { ValueKind: JsonValueKind.Object } root
                && (root.TryGetProperty("client_id", out _) || root.TryGetProperty("nodes", out _));
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return false;
        }
    }
}
