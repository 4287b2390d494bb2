using Custodian.Client.Access;
using Custodian.Client.Transport;
using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Client.Operations;

/// <content>The calls for recovery sheets, which have accounts of their own, and tokens of their own (sheets.md sections 3 to 5).</content>
internal sealed partial class Operation
{
    private Operation(Operation original, INodeTokens tokens) =>
        (Core, Progress, Set, _login, _tokens) = (original.Core, original.Progress, original.Set, original._login, tokens);

    /// <summary>The login's account under the name that the calls have; null before the first token.</summary>
    internal AccountId? LoginAccount =>
        Set.Id == Core.Set.Id ? _login.Account
        : HasAccount ? AccountId.Derive(Set.Id, Issuer, Subject)
        : null;

    /// <summary>The login's issuer, once <see cref="HasAccount"/> is true.</summary>
    internal string Issuer => _login.User!.Issuer;

    /// <summary>The login's subject, once <see cref="HasAccount"/> is true.</summary>
    internal string Subject => _login.User!.Subject;

    /// <summary>The account, if a header has named it.</summary>
    private AccountId? KnownAccount { get; init; }

    /// <summary>The key that signs each Evaluate; null for none.</summary>
    private SigningKey? ClaimKey { get; init; }

    /// <summary>Calls with the same tokens, under another name of the set.</summary>
    /// <param name="name">The name.</param>
    /// <param name="account">The account there, from a header; null for that of the login.</param>
    internal Operation Under(SetId name, AccountId? account = null) => new(this, _tokens) { Set = Set.Named(name), KnownAccount = account };

    /// <summary>Calls with the tokens of a sheet, and not with the login.</summary>
    internal Operation ByClaimKey(SigningKey claim) => new(this, new SheetTokens(claim, Core.Options.TimeProvider));

    /// <summary>Calls with the login, whose Evaluate also proves the code of a sheet.</summary>
    internal Operation AlsoSigningWith(SigningKey claim) => new(this, _tokens) { ClaimKey = claim };

    /// <summary>Learns who the user is from the first token that the application gives, if it gives any. Sends nothing.</summary>
    internal async Task NameUserAsync(CancellationToken cancellation)
    {
        foreach (CustodianNode node in Set.Nodes.TakeWhile(_ => !HasAccount))
        {
            try
            {
                await _login.GetAsync(node.Id, cancellation).ConfigureAwait(false);
            }
            catch (NoTokenException)
            {
                // The application may have a token for the next node.
            }
        }
    }

    internal Task<Reply<SheetsResponse>> SheetsAsync(NodeId node, CancellationToken cancellation)
    {
        SheetsRequest request = new() { SetId = Set.Id.Value };
        return AskAsync(node, (stub, options) => stub.SheetsAsync(request, options), cancellation);
    }

    internal Task<Reply<SheetStatus>> ClaimAsync(NodeId node, RecordId sheet, CancellationToken cancellation) =>
        AskAsync(node, (stub, options) => stub.ClaimAsync(RequestFor(sheet), options), cancellation);

    internal Task<Reply<SheetStatus>> StopAsync(NodeId node, RecordId sheet, CancellationToken cancellation) =>
        AskAsync(node, (stub, options) => stub.StopAsync(RequestFor(sheet), options), cancellation);

    internal Task<Reply<SheetStatus>> ResumeAsync(NodeId node, RecordId sheet, CancellationToken cancellation) =>
        AskAsync(node, (stub, options) => stub.ResumeAsync(RequestFor(sheet), options), cancellation);

    private SheetRequest RequestFor(RecordId sheet) => new() { RecordId = ByteString.CopyFrom(sheet.ToArray()), SetId = Set.Id.Value };

    private void AddClaimSignature(NodeId node, EvaluateRequest request)
    {
        if (ClaimKey is not null)
        {
            byte[] body = SignatureBody.Evaluate(AttemptId.Read(request.AttemptId.Span), request.Blinded.Span);
            request.ClaimSignature = Sign(ClaimKey, SignaturePurpose.Evaluate, node, RecordId.Read(request.RecordId.Span), body);
        }
    }
}
