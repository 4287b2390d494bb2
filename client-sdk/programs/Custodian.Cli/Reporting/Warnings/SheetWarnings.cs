using Custodian.Vault;

namespace Custodian.Cli.Reporting.Warnings;

/// <summary>Tells the owner that somebody uses a recovery sheet, and which sheets exist.</summary>
internal static class SheetWarnings
{
    /// <summary>Warns of each claim, and of each sheet that somebody has opened without the login.</summary>
    /// <returns>Whether the owner must act: such a sheet is not stopped.</returns>
    internal static bool OfClaims(Reporter reporter, SheetOverview? overview)
    {
        bool mustAct = false;
        foreach (SheetSummary sheet in SheetReport.Live(overview))
        {
            bool isClaimed = sheet.State is SheetState.Waiting or SheetState.Open;

            // A stop does not take back a key that somebody has, so that warning comes first.
            bool isOpened = OfOpening(reporter, sheet);
            if (isClaimed)
            {
                string when = sheet.Opens is { } opens ? $"it opens on {Wording.Time(opens)} at the earliest" : "it is open now";
                reporter.Warn(
                    $"somebody has claimed your recovery sheet {sheet.Number}: {when}",
                    $"if you do not want that, run custody sheet stop {sheet.Number}"
                );
            }

            mustAct |= isClaimed || (isOpened && sheet.State != SheetState.Stopped);
        }

        return mustAct;
    }

    /// <summary>Warns if somebody has opened the sheet without the login, and may have the present key. Returns whether it did.</summary>
    internal static bool OfOpening(Reporter reporter, SheetSummary sheet)
    {
        if (sheet is not { OpenedByHolder: { } time, HoldsKey: not false })
        {
            return false;
        }

        reporter.Warn(
            $"somebody opened your recovery sheet {sheet.Number} on {Wording.Time(time)}, and has its key",
            $"if you did not want that, run custody stolen; else custody sheet delete {sheet.Number} ends this warning"
        );
        return true;
    }

    /// <summary>Warns of each sheet on which the owner cannot rely, unless they have stopped it or printed its successor.</summary>
    /// <returns>Whether there is any.</returns>
    internal static bool OfUnreliable(Reporter reporter, SheetOverview? overview)
    {
        bool mustAct = false;
        foreach (
            SheetSummary sheet in SheetReport.Live(overview).Where(sheet => sheet is { State: not SheetState.Stopped, Successor: null })
        )
        {
            string? fault =
                sheet.CannotBeHeld ? "does not work, because too few custodians have it"
                : sheet.HoldsKey == false ? "holds another key than your custodians keep"
                : sheet.ShouldBeReplaced ? "is losing custodians"
                : null;
            if (fault is not null)
            {
                mustAct = true;
                reporter.Warn(
                    $"your recovery sheet {sheet.Number} {fault}",
                    $"print a new one with custody sheet make sheet.html --like {sheet.Number}; then delete or stop sheet {sheet.Number}"
                );
            }
        }

        return mustAct;
    }

    /// <summary>Warns of sheets whose holder would wait, and then get no vault.</summary>
    internal static void OfMissingPasses(Reporter reporter, IEnumerable<SheetSummary> sheets, VaultException? error) =>
        reporter.Warn(
            $"your {SheetReport.Names(sheets)} would give your key, but not open your vault"
                + (error is null ? "" : $": {Wording.Of(error)}"),
            error switch
            {
                { Failure: VaultFailure.WrongRoot } => "make a new sheet with your vault's key: custody sheet make sheet.html --key FILE",
                null => "finish any change of your key, and run custody sheet list when all custodians answer",
                _ => "run custody sheet list again later",
            }
        );

    /// <summary>Says which sheets were deleted with their key, and warns of those that are left.</summary>
    internal static void OfRemoval(Reporter reporter, SheetRemoval? removal)
    {
        if (removal is { Deleted.IsEmpty: false })
        {
            reporter.Step($"deleted: {SheetReport.Names(removal.Deleted)}");
        }

        if (removal is { Left.IsEmpty: false })
        {
            reporter.LeaveUndone(
                $"{SheetReport.Names(removal.Left)} may be left at {NodeReport.Join(removal.Missing)}",
                "when they answer, run custody sheet delete NUMBER --key FILE with the former key, or custody sheet stop NUMBER"
            );
        }
    }

    /// <summary>Call it before a new key or a reset: a sheet may still bring the former key back.</summary>
    internal static void BeforeNewBeginning(Reporter reporter, SheetOverview? overview)
    {
        if (SheetReport.Live(overview) is { Length: > 0 } sheets)
        {
            reporter.Warn(
                $"you have {SheetReport.Names(sheets)}, which can bring a former key and its vault back",
                "if you can get such a sheet, stop here, and run custody sheet claim FOLDER"
            );
        }
    }
}
