namespace Custodian.Server.Calls;

/// <summary>A service's own check of a caller whose token is good, before each call. Returns null if the call may go on.</summary>
internal delegate Task<Refusal?> CallerCheck(CallScope scope);
