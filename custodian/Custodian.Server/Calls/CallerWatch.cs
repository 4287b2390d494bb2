namespace Custodian.Server.Calls;

/// <summary>Counts a call with a good token for the operator, also one that a limit will refuse.</summary>
/// <returns>Whether the operator has throttled the caller.</returns>
internal delegate bool CallerWatch(Caller caller);
