namespace Custodian.Server.Calls;

/// <summary>
/// Turns an exception of the database or the HSM into the refusal that a caller gets, and logs what an operator needs.
/// Returns null for any other exception.
/// </summary>
internal delegate Refusal? FailureReading(Exception failure, string method, CallScope scope);
