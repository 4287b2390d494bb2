using System.Text.Json;
using Custodian.Cli.Tokens;

namespace Custodian.Cli.State.Logins;

/// <summary>The user whom tokens name, for people who do not log in with <c>custody login</c>.</summary>
internal static class TokenUser
{
    /// <summary>The name in the state folder. The recovery kit needs the last user, and gets no tokens.</summary>
    internal const string FileName = "token-user.json";

    /// <summary>Reads the user from the first token that can be had, and remembers them.</summary>
    /// <param name="claim">The claim that names the user.</param>
    /// <returns>Null if there is no token. The client says why.</returns>
    internal static async Task<OpenIdUser?> FindAsync(
        StateFolder folder,
        TokenSource tokens,
        CustodianSet set,
        string claim,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        using CancellationTokenSource patience = new(CommandTokens.Timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellation);
        foreach (CustodianNode node in set.Participants)
        {
            try
            {
                if (TokenText.User(await tokens.PeekAsync(node.Id, either.Token), claim) is (string issuer, string subject))
                {
                    OpenIdUser user = new(issuer, subject, subject);
                    Remember(folder, user);
                    return user;
                }
            }
            catch (IOException)
            {
                // The client may do without this custodian.
            }
            catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
            {
                return null;
            }
        }

        return null;
    }

    /// <summary>The last one; null if there was none.</summary>
    internal static OpenIdUser? Last(StateFolder folder)
    {
        try
        {
            return folder.Text(FileName) is { } json ? JsonSerializer.Deserialize(json, StateJsonContext.Default.OpenIdUser) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    private static void Remember(StateFolder folder, OpenIdUser user)
    {
        if (user == Last(folder))
        {
            return;
        }

        try
        {
            folder.Write(FileName, JsonSerializer.SerializeToUtf8Bytes(user, StateJsonContext.Default.OpenIdUser));
        }
        catch (CommandFailedException)
        {
            // Commands that need the folder say so.
        }
    }
}
