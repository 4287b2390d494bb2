using System.Text.Json.Nodes;

namespace Custodian.Vault.Tests.Formats;

/// <summary>Our code and the Python implementation come to the same result on the vectors, and on each other's new objects.</summary>
public sealed class ConsentVectorTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [Fact]
    public void Vectors_GoodAndBad_HaveTheirResults() => new ConsentVectors(ConsentVectors.Committed).AssertAll();

    [PythonFact]
    [Trait("Stage", "vault")]
    public void Objects_OfPython_AreReadByOurs()
    {
        PythonScript.Run("check_consent.py", "write", _file);
        new ConsentVectors(_file).AssertAll();
    }

    [PythonFact]
    [Trait("Stage", "vault")]
    public void Vectors_WithARequestAndAnAnswerOfOurs_AreReadByPython()
    {
        var vectors = new ConsentVectors(ConsentVectors.Committed);
        SignedRequest request = Questioning.Request.Sign(vectors.Key("business", "signing"));
        Answer answer = Questioning.AnswerOf(Questioning.Anna, 1, request: request);
        byte[] consent = answer.WriteConsent(Questioning.Now);
        vectors.Root["links"]!
            .AsArray()
            .Add(
                new JsonObject
                {
                    ["name"] = "ours",
                    ["text"] = RequestLink.Of(request),
                    ["refusal"] = null,
                }
            );
        vectors.Root["request"] = new JsonObject
        {
            ["jws"] = request.Jws,
            ["payload"] = Encoding.UTF8.GetString(Jws.ReadUnverified(SignedRequest.Type, request.Jws)),
            ["id"] = request.Id.ToString(),
        };
        vectors.Root["answer"] = new JsonObject
        {
            ["json"] = Encoding.UTF8.GetString(answer.Json),
            ["salt"] = Base64Text.Encode(Consent.Read(consent).Salt),
            ["consent"] = Encoding.UTF8.GetString(consent),
            ["for_reader"] = answer.SealForReader(consent, vectors.Key("business", "reading").Public),
            ["for_owner"] = answer.SealForOwner(Base64Text.Decode(vectors.Text("owner", "own"))),
        };
        File.WriteAllText(_file, vectors.Root.ToJsonString());
        PythonScript.Run("check_consent.py", "read", _file);
    }

    public void Dispose() => File.Delete(_file);
}
