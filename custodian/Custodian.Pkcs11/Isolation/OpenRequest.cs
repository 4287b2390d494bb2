using Custodian.Pkcs11.Operations;

namespace Custodian.Pkcs11.Isolation;

/// <summary>The report of an HSM's process when it is ready.</summary>
internal sealed record HostReady(TokenDescription Token, KeyInventory Keys);

/// <summary>The first request, which carries the PIN, and its answer.</summary>
internal sealed class OpenRequest(Pkcs11HsmOptions options, IReadOnlyList<TokenKey>? authorised, HsmPin pin) : Request<HostReady>
{
    /// <summary>The id of the first request, and of no other.</summary>
    public const ulong Id = 0;

    /// <remarks>The limits for waiting and admitted calls stay with the node. The HSM's process gets only admitted calls.</remarks>
    public override FrameBuffer ToFrame() =>
        new FrameBuffer(FrameKind.Open)
            .Text(options.ModulePath)
            .Text(options.TokenLabel ?? "")
            .Text(options.TokenSerial ?? "")
            .Text(options.ModuleParameters ?? "")
            .U32((uint)options.Sessions)
            .U8((byte)options.Evaluation)
            .OptionalKeys(authorised)
            .Bytes(pin.Bytes);

    /// <summary>The options, with a PIN that the caller disposes.</summary>
    /// <exception cref="MalformedFrameException">The payload is not what <see cref="ToFrame"/> writes.</exception>
    public static Pkcs11HsmOptions Read(ReadOnlyMemory<byte> payload)
    {
        var fields = new FrameReader(payload);
        var (module, label, serial, parameters) = (fields.Text(), fields.Text(), fields.Text(), fields.Text());
        var sessions = fields.U32();
        var evaluation = (EvaluationMode)fields.U8();
        var authorised = TokenKeysField.ReadOptional(ref fields);
        var pin = fields.Bytes();
        fields.End();
        if (sessions is 0 or > 256 || pin.Length is 0 or > 255)
        {
            throw new MalformedFrameException("Sessions or PIN are out of range.");
        }
        if (!Enum.IsDefined(evaluation))
        {
            throw new MalformedFrameException("An evaluation in no known place.");
        }
        return new()
        {
            ModulePath = module,
            TokenLabel = NullIfEmpty(label),
            TokenSerial = NullIfEmpty(serial),
            ModuleParameters = NullIfEmpty(parameters),
            Sessions = (int)sessions,
            Evaluation = evaluation,
            Authorised = authorised,
            Pin = new HsmPin(pin.Span),
        };
    }

    public static FrameBuffer Answer(HostReady ready) =>
        new FrameBuffer(FrameKind.Done)
            .Text(ready.Token.Label)
            .Text(ready.Token.Serial)
            .Text(ready.Token.Manufacturer)
            .Text(ready.Token.Model)
            .Flag(ready.Token.Initialised)
            .Inventory(ready.Keys);

    public override HostReady ReadAnswer(ref FrameReader answer)
    {
        var token = new TokenDescription(answer.Text(), answer.Text(), answer.Text(), answer.Text(), answer.Flag());
        return new(token, InventoryField.Read(ref answer));
    }

    private static string? NullIfEmpty(string text) => text.Length == 0 ? null : text;
}
