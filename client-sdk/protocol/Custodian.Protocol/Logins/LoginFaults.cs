namespace Custodian.Protocol;

/// <summary>The parts of a refusal by which a client tells what to do about its login (login.md, "Refusals").</summary>
internal static class LoginFaults
{
    /// <summary>The <c>field</c> of a refusal if the login is too old for the server. The user must log in again.</summary>
    internal const string Ended = "login";

    /// <summary>The key in the metadata of <c>ErrorInfo</c> for the server's time, in seconds of Unix time.</summary>
    internal const string ServerTimeKey = "server_time";
}
