using System.Text.Json.Nodes;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;
using Grant = Custodian.Vault.Protocol.Grant;

namespace Custodian.Vault.Tests.Business;

/// <summary>A customer's client that answers a request with two items, and can change any field on the way.</summary>
internal sealed class Forger(SignedRequest request, PublicJwk reader) : IDisposable
{
    private readonly PrivateJwk _signing = PrivateJwk.GeneratePoint();
    private readonly ReturnCode _code = ReturnCode.Draw();

    /// <summary>Gets each object's name and JSON, and returns the JSON to go on with.</summary>
    private delegate byte[] Edit(string name, byte[] json);

    internal SignedRequest Request => request;

    /// <summary>The path of every value in every object of a grant, such as <c>grant.owner.sub</c>.</summary>
    internal List<string> Fields()
    {
        List<string> fields = [];
        Give(1, (name, json) =>
        {
            fields.AddRange(Leaves(name, JsonNode.Parse(json)!).Select(leaf => leaf.Path));
            return json;
        });
        return fields;
    }

    /// <summary>A true answer.</summary>
    internal ReceivedGrant[] Answer() => [Give(0, (_, json) => json), Give(1, (_, json) => json)];

    /// <param name="field">One of <see cref="Fields"/>.</param>
    /// <param name="lie">Gives its new value in the second grant; null removes it.</param>
    internal ReceivedGrant[] Answer(string field, Func<JsonNode, JsonNode?> lie) =>
        [
            Give(0, (_, json) => json),
            Give(1, (name, json) => field.StartsWith(name + '.', StringComparison.Ordinal) ? Lie(name, json, field, lie) : json),
        ];

    public void Dispose() => _signing.Dispose();

    private static IEnumerable<(string Path, JsonNode Value)> Leaves(string path, JsonNode node) =>
        node switch
        {
            JsonObject fields => fields.SelectMany(field => Leaves($"{path}.{field.Key}", field.Value!)),
            JsonArray list => list.SelectMany((item, i) => Leaves($"{path}.{i}", item!)),
            _ => [(path, node)],
        };

    private static byte[] Lie(string name, byte[] json, string field, Func<JsonNode, JsonNode?> lie)
    {
        JsonNode root = JsonNode.Parse(json)!;
        JsonNode value = Leaves(name, root).Single(leaf => leaf.Path == field).Value;
        if (lie(value) is { } other)
        {
            value.ReplaceWith(other);
        }
        else
        {
            _ = value.Parent is JsonArray list ? list.Remove(value) : value.Parent!.AsObject().Remove(value.GetPropertyName());
        }

        return Encoding.UTF8.GetBytes(root.ToJsonString());
    }

    private static byte[] Payload(string jws) => Base64Text.Decode(jws.Split('.')[1]);

    private ReceivedGrant Give(int item, Edit edit)
    {
        string[] asked = request.Jws.Split('.');
        JsonNode draft = JsonNode.Parse(Protocol.Answer.Make(request, item, [0, 1], _signing.Public, _code, StatedLevel.User).Json)!;
        draft["request"] = $"{asked[0]}.{Base64Text.Encode(edit("request", Payload(request.Jws)))}.{asked[2]}";
        byte[] answer = edit("answer", Encoding.UTF8.GetBytes(draft.ToJsonString()));
        long now = request.Request.Time;
        byte[] salt = SHA256.HashData([.. "custodian/vault/v1 answer"u8, .. answer]);
        byte[] consent = edit("consent", (request.Request.Terms with { Time = now }).Write(salt));
        var grant = new Grant(
            GrantId.Draw(),
            request.Request.Asker with
            {
                Subject = "mallory",
            },
            request.Request.Asker,
            reader.Thumbprint,
            AttributeId.Draw(),
            Version: 1,
            ObjectHash.Of("a manifest"),
            now,
            now + request.Request.ReadFor,
            ObjectHash.Of(consent)
        );
        var copy = new JsonObject
        {
            ["v"] = 1,
            ["consent"] = Base64Text.Encode(consent),
            ["answer"] = Base64Text.Encode(answer),
        };
        byte[] both = edit("copy", Encoding.UTF8.GetBytes(copy.ToJsonString()));
        return new ReceivedGrant
        {
            Grant = Jws.Sign("vault-grant+jws", edit("grant", Payload(grant.Sign(_signing))), _signing),
            Consent = ByteString.CopyFromUtf8(PaddedText.Seal(both, padded => Jwe.SealFor("vault-answer+jwe", padded, reader))),
            GrantedMs = now,
        };
    }
}
