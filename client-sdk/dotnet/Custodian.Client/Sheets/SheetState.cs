namespace Custodian.Client;

/// <summary>The state of a recovery sheet, at one node or as a whole.</summary>
public enum SheetState
{
    /// <summary>Nobody has claimed it.</summary>
    Idle = 1,

    /// <summary>Somebody has claimed it, and the wait runs.</summary>
    Waiting,

    /// <summary>The wait is over. The code gives the key.</summary>
    Open,

    /// <summary>The owner has stopped it. It takes no claim until the owner resumes it.</summary>
    Stopped,

    /// <summary>It was deleted. An owner sees such a sheet only if somebody had opened it.</summary>
    Deleted,
}
