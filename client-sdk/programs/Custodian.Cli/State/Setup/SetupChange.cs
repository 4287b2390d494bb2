namespace Custodian.Cli.State.Setup;

/// <summary>The rules for the step from the former setup to the files that were read now.</summary>
/// <param name="Former">The setup until now; null if there is none.</param>
/// <param name="Found">The files, without companion files that have mistakes.</param>
internal sealed record SetupChange(SavedSetup? Former, FoundSet Found)
{
    /// <summary>Whether there are companion files, and they differ from those that this device has.</summary>
    internal bool HasNewCompanions => Found.Copy.CompanionsOrNone != CompanionFiles.None && Differs(WithFormerCompanions);

    /// <summary>The files of another set vouch for nothing in this one.</summary>
    private SetCopy WithFormerCompanions =>
        Found.Copy with
        {
            Companions = Former?.Current is { } known && known.Parse().Set.Id == Found.Copy.Parse().Set.Id ? known.Companions : null,
        };

    /// <summary>
    /// The setup to keep. Companion files change only under a fingerprint that covers them. The fingerprint of a set alone does not even
    /// remove them: otherwise a web server could take the log keys from a person who types an old fingerprint.
    /// </summary>
    /// <param name="typed">What the person has vouched for; something, if there is no former setup.</param>
    /// <param name="isVoted">Whether the former custodians have confirmed the set.</param>
    internal SavedSetup Result(FingerprintCoverage typed, bool isVoted)
    {
        SetCopy current = TakesCompanions(typed) ? Found.Copy : WithFormerCompanions;
        return new SavedSetup(Found.Source, current, isVoted || typed != FingerprintCoverage.Nothing ? current : Former!.Confirmed);
    }

    /// <summary>Whether the companion files that were read replace those of this device.</summary>
    internal bool TakesCompanions(FingerprintCoverage typed) =>
        typed == FingerprintCoverage.All && Found.Copy.CompanionsOrNone != CompanionFiles.None;

    /// <summary>Whether a copy means something else than the files that were read.</summary>
    internal bool Differs(SetCopy copy) => copy.Fingerprint() != Found.Copy.Fingerprint();
}
