using System.Globalization;

namespace Custodian.Client;

/// <summary>The text is not the code of a recovery sheet. Nothing was sent.</summary>
public sealed class MistypedSheetCodeException : CustodyException
{
    internal MistypedSheetCodeException(SheetCodeFault fault)
        : base(Text(fault), NoNodes) => Fault = fault;

    /// <summary>Why.</summary>
    public SheetCodeFault Fault { get; }

    private static string Text(SheetCodeFault fault) =>
        fault switch
        {
            SheetCodeFault.Character => "the code has a character that is on no recovery sheet",
            SheetCodeFault.Length => "the code does not have 28 characters",
            SheetCodeFault.LastGroup => "this is not the last group of the code on the sheet",
            _ => "the code is mistyped: a character is wrong, or two are swapped",
        };
}

/// <summary>
/// These custodians know no sheet with this code. It is for other custodians, was never finished, or was deleted long ago. Or all
/// of its custodians are gone.
/// </summary>
public sealed class UnknownSheetException : CustodyException
{
    internal UnknownSheetException(IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base("these custodians keep no recovery sheet with this code", nodes) { }
}

/// <summary>The recovery sheet was deleted. Its code will never work again.</summary>
public sealed class SheetDeletedException : CustodyException
{
    internal SheetDeletedException(IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base("the recovery sheet was deleted", nodes) { }
}

/// <summary>So many custodians of the recovery sheet are gone that the others cannot open it. Another try does not help.</summary>
public sealed class SheetWornOutException : CustodyException
{
    internal SheetWornOutException(IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base("the recovery sheet no longer works, because too many of its custodians have closed", nodes) { }
}

/// <summary>The recovery sheet is stopped. It works again only if its owner resumes it.</summary>
public sealed class SheetStoppedException : CustodyException
{
    internal SheetStoppedException(IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base("the recovery sheet is stopped, and only its owner can resume it", nodes) { }
}

/// <summary>The wait of the recovery sheet runs at too few nodes, or at none. <see cref="SheetHolder.ClaimAsync"/> starts it.</summary>
public sealed class SheetNotClaimedException : CustodyException
{
    internal SheetNotClaimedException(IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base("the recovery sheet opens only after a claim and a wait", nodes) { }
}

/// <summary>The recovery sheet is claimed, and its wait is not over.</summary>
public sealed class SheetWaitingException : CustodyException
{
    internal SheetWaitingException(DateTimeOffset opens, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base(string.Create(CultureInfo.InvariantCulture, $"the recovery sheet opens at {opens:u} at the earliest"), nodes) =>
        Opens = opens;

    /// <summary>The earliest time at which it opens, by the nodes' clocks.</summary>
    public DateTimeOffset Opens { get; }
}

/// <summary>The nodes refuse the tokens of a recovery sheet, because this device's clock is wrong. Set the clock, and try again.</summary>
public sealed class WrongClockException : CustodyException
{
    internal WrongClockException(TimeSpan clockAhead, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base($"this device's clock is wrong: {Describe(nodes)}", nodes) => ClockAhead = clockAhead;

    /// <summary>How far the device's clock is ahead of the nodes'; negative if it is behind.</summary>
    public TimeSpan ClockAhead { get; }
}

/// <summary>Why the nodes take no new recovery sheet.</summary>
public enum SheetRefusal
{
    /// <summary>The login has nine sheets. Delete one.</summary>
    NoFreeNumber,

    /// <summary>Another device has meanwhile made a sheet with this number. The printed page is void: begin again.</summary>
    NumberTaken,
}

/// <summary>The nodes take no new recovery sheet, and the same call will fail again.</summary>
public sealed class SheetRefusedException : CustodyException
{
    internal SheetRefusedException(SheetRefusal reason, IReadOnlyDictionary<NodeId, NodeOutcome> nodes)
        : base(Text(reason), nodes) => Reason = reason;

    /// <summary>Why.</summary>
    public SheetRefusal Reason { get; }

    private static string Text(SheetRefusal reason) =>
        reason == SheetRefusal.NoFreeNumber
            ? "the user has nine recovery sheets already"
            : "another device has made a recovery sheet with this number";
}
