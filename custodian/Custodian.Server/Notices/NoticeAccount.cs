using System.Text.Json.Nodes;

namespace Custodian.Server.Notices;

/// <summary>The account that addresses and notices belong to.</summary>
/// <param name="Row">The name of its row. At a node, this is the login's main account.</param>
/// <param name="Place">The set's own id, or the vault's.</param>
/// <param name="Names">The <c>data</c> of its webhooks. Null if the stored names are damaged: then it gets only mail.</param>
/// <param name="Sheet">The number of the recovery sheet that its events are about; 0 if they are about none.</param>
internal sealed record NoticeAccount(byte[] Row, string Place, JsonObject? Names, int Sheet = 0);
