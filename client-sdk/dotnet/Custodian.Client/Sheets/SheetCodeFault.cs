namespace Custodian.Client;

/// <summary>Why a text is not the code of a recovery sheet (sheets.md section 1).</summary>
public enum SheetCodeFault
{
    /// <summary>It is a code.</summary>
    None,

    /// <summary>It has a character that no code has.</summary>
    Character,

    /// <summary>It does not have 28 characters.</summary>
    Length,

    /// <summary>A character is wrong, or two are swapped.</summary>
    Checksum,

    /// <summary>It is not the last group of the new sheet's code. Only <see cref="SheetDraft.FinishAsync"/> says so.</summary>
    LastGroup,
}
