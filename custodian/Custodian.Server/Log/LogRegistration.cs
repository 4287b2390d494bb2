using System.Globalization;

namespace Custodian.Server.Log;

/// <summary>A log as a public witness must know it. The names are those in the lists of transparency-dev/witness-network.</summary>
/// <param name="Vkey">The Ed25519 key that signs the checkpoints.</param>
/// <param name="Origin">The first line of the checkpoints. Unless they are told, some witnesses take the key's name for it.</param>
/// <param name="Qpd">The most requests a day.</param>
internal sealed record LogRegistration(string Vkey, string Origin, int Qpd)
{
    /// <summary>The help of the command that prints it.</summary>
    internal const string Help =
        "Prints the lines that the operator of a public witness needs: the key, the origin, and the most requests a day. After a restore, "
        + "the log has another origin; send the lines again then.";

    internal static LogRegistration Of(NoteKey key, LogOrigin origin, WitnessSettings settings) =>
        new(key.ToString(), origin.ToString(), WitnessPace.RequestsADay(settings.PublicInterval));

    internal void Write(TextWriter text) =>
        text.WriteLine(string.Create(CultureInfo.InvariantCulture, $"vkey {Vkey}\norigin {Origin}\nqpd {Qpd}"));
}
