namespace Custodian.Hsm.Tests.Isolation;

/// <summary>The fault of a faulty host, in place of one good answer.</summary>
public enum HostFaultKind
{
    /// <summary>Writes half of the frame, then exits.</summary>
    Truncated,

    /// <summary>Writes a length above the limit.</summary>
    Oversized,

    /// <summary>Writes a length that is too short for a frame.</summary>
    Undersized,

    /// <summary>Writes meaningless bytes.</summary>
    Garbage,

    /// <summary>Answers a request that was never sent.</summary>
    UnknownId,

    /// <summary>Sends a request instead of an answer.</summary>
    Request,

    /// <summary>Writes one byte after the last field.</summary>
    TrailingByte,

    /// <summary>Leaves out the end of the answer's fields.</summary>
    WrongFields,

    /// <summary>Sends the same answer twice.</summary>
    Twice,

    /// <summary>Never answers.</summary>
    Silence,

    /// <summary>Aborts, as native code may do.</summary>
    Abort,

    /// <summary>Exits with status 0.</summary>
    Exit,

    /// <summary>Takes more memory than its limit, and answers no more.</summary>
    Leak,

    /// <summary>Has no fault. Counts its frames in a file.</summary>
    Counted,

    /// <summary>Takes memory but stays below the limit, and goes on serving.</summary>
    Grow,
}
