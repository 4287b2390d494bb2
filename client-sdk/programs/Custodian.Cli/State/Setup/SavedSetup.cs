using System.Text.Json;
using Custodian.Protocol.Sets;

namespace Custodian.Cli.State.Setup;

/// <summary>The set and the login that <c>custody setup</c> keeps. They are in one file, so that they always belong together.</summary>
/// <param name="Source">The address or the full path that the set was read from.</param>
/// <param name="Current">The set that commands use.</param>
/// <param name="Confirmed">
/// The last set that a fingerprint or its former custodians have confirmed. Newer versions are compared with this set, not with the current
/// one. Otherwise all nodes could be exchanged unnoticed, a few at a time.
/// </param>
internal sealed record SavedSetup(string Source, SetCopy Current, SetCopy Confirmed)
{
    /// <summary>The name in the state folder.</summary>
    internal const string FileName = "setup.json";

    internal bool IsConfirmed() => Current.Parse().Set.Digest == Confirmed.Parse().Set.Digest;

    /// <summary>The present nodes that nobody has confirmed.</summary>
    internal ImmutableArray<CustodianNode> Unconfirmed()
    {
        SetDraft confirmed = Confirmed.Parse().Set.ToDraft();
        return [.. Current.Parse().Set.Participants.Where(node => !confirmed.Present.Any(node.ToDraft().IsSameServer))];
    }

    /// <summary>The set for a printed page. A new device takes it as confirmed, because its fingerprint stands beside it.</summary>
    internal FoundSet ForPrinting(Reporter reporter)
    {
        if (IsConfirmed())
        {
            return new FoundSet(Source, Current);
        }

        reporter.Warn(
            "the page has your former custodians, because nobody has confirmed the present ones",
            $"{Objections.HowToConfirmSet}; then print again"
        );
        return new FoundSet(Source, Confirmed);
    }

    /// <summary>Reads it; null if there is none.</summary>
    /// <exception cref="CommandFailedException">The file is damaged or cannot be read.</exception>
    internal static SavedSetup? Find(CommandEnvironment environment) => StateFolder.Of(environment) is { } folder ? Read(folder) : null;

    /// <summary>The name of the saved set; null if there is none, or if the file is damaged.</summary>
    internal static SetId? SetOf(CommandEnvironment environment)
    {
        try
        {
            return Find(environment)?.Current.Parse().Set.Id;
        }
        catch (Exception damaged) when (damaged is CommandFailedException or CustodianSetException)
        {
            return null;
        }
    }

    /// <summary>Reads it.</summary>
    /// <exception cref="CommandFailedException">There is none, or it is damaged.</exception>
    internal static SavedSetup Required(CommandEnvironment environment, Command command) =>
        Find(environment)
        ?? throw CommandFailedException.Usage(
            "custody is not set up on this device",
            $"custody setup ADDRESS, with the address that you got from the app; see also {CommandName.Of(command)} --help"
        );

    private static SavedSetup? Read(StateFolder folder)
    {
        string path = folder[FileName];
        try
        {
            return folder.Text(FileName) is { } json ? JsonSerializer.Deserialize(json, StateJsonContext.Default.SavedSetup) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            throw CommandFailedException.Usage(
                $"{path}, where custody setup keeps the custodians, cannot be used: {Wording.OfFile(error)}",
                "run custody setup again with the address that you got from the app"
            );
        }
    }

    /// <summary>Keeps it. A crash leaves the former setup or this one.</summary>
    /// <exception cref="CommandFailedException">The folder cannot be written.</exception>
    internal void Write(StateFolder folder) =>
        folder.Write(FileName, JsonSerializer.SerializeToUtf8Bytes(this, StateJsonContext.Default.SavedSetup));
}
