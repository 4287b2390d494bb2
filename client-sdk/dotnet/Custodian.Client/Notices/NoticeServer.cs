using Custodian.Client.Transport;
using Custodian.Protocol.Wire;

namespace Custodian.Client.Notices;

/// <summary>The calls about notices at one server, which is a node or a vault.</summary>
/// <param name="Named">Its name and role.</param>
/// <param name="Get">Calls GetNotices.</param>
/// <param name="Set">Calls SetAddresses with these addresses and this language.</param>
/// <param name="SendTestMail">Calls SendTestMail.</param>
internal sealed record NoticeServer(
    ServerNotices Named,
    Func<Task<Reply<NoticeState>>> Get,
    Func<IEnumerable<string>, string, Task<Reply<NoticeState>>> Set,
    Func<Task<Reply<NoticeState>>> SendTestMail
);
