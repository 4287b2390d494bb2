using System.Globalization;
using Custodian.Vault;

namespace Custodian.Cli;

/// <summary>Tells how long a command waits for others. <c>CUSTODY_TIMEOUT</c> makes these waits longer, for a slow line.</summary>
/// <param name="Shortest">No wait ends before this time.</param>
internal readonly record struct Timeouts(TimeSpan Shortest)
{
    /// <summary>The variable that gives <see cref="Shortest"/> in seconds.</summary>
    internal const string Variable = "CUSTODY_TIMEOUT";

    private const int MostSeconds = 3600;

    /// <summary>Reads the variable's value. Without one, every wait keeps its usual length.</summary>
    /// <exception cref="CommandFailedException">The value is no number of seconds in range.</exception>
    internal static Timeouts Parse(string? value) =>
        string.IsNullOrWhiteSpace(value) ? default
        : int.TryParse(value, CultureInfo.InvariantCulture, out int seconds) && seconds is >= 1 and <= MostSeconds
            ? new(TimeSpan.FromSeconds(seconds))
        : throw CommandFailedException.Usage(
            $"{Variable} is not a number of seconds from 1 to {MostSeconds}",
            $"write it like {Variable}=60, or unset it"
        );

    /// <summary>The length of a wait that usually takes this long.</summary>
    internal TimeSpan For(TimeSpan usual) => usual > Shortest ? usual : Shortest;

    /// <summary>Makes a client's waits for custodians longer.</summary>
    internal void ApplyTo(CustodianClientOptions options)
    {
        options.ConnectTimeout = For(options.ConnectTimeout);
        options.AttemptTimeout = For(options.AttemptTimeout);
        options.SlowNodeGrace = For(options.SlowNodeGrace);
        options.Patience = For(options.Patience);
    }

    /// <summary>The same options, with longer waits for the vault.</summary>
    internal VaultOptions AppliedTo(VaultOptions options) =>
        options with
        {
            ConnectTimeout = For(options.ConnectTimeout),
            SilenceTimeout = For(options.SilenceTimeout),
        };
}
