using Google.Protobuf;

namespace Custodian.Server.Calls;

/// <summary>One method of a service.</summary>
/// <param name="Name">The method's name in the service definition.</param>
/// <param name="Message">Parses the request's bytes.</param>
/// <param name="ExecuteAsync">Checks the fields, decides, commits and answers.</param>
internal sealed record CallRoute<TWire, TResponse>(
    string Name,
    MessageParser<TWire> Message,
    Func<TWire, Caller, CallScope, Task<Outcome<TResponse>>> ExecuteAsync
)
    where TWire : IMessage<TWire>
    where TResponse : class;
