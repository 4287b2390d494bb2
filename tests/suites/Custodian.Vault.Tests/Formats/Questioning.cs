namespace Custodian.Vault.Tests.Formats;

/// <summary>A bank with a request, and people who answer it, honestly or not.</summary>
internal static class Questioning
{
    internal const long Now = 1_700_000_000_000;

    internal static Person Bank { get; } = new("bank");

    internal static Person Anna { get; } = new("anna");

    internal static Person Mallory { get; } = new("mallory");

    /// <summary>Asks for two items, and for a third that is optional.</summary>
    internal static ConsentRequest Request { get; } =
        new(
            Bank.Account,
            RequestDomain.Parse("bank.example", allowTrial: false),
            "application 7",
            [new("name"), new("birthdate"), new("passport", IsOptional: true)],
            Person.Consent with
            {
                Time = 0,
            },
            ReadFor: 86_400_000,
            "https://bank.example/done",
            Now,
            Expires: Now + 600_000
        );

    internal static SignedRequest Signed { get; } = Request.Sign(Bank.Signing);

    internal static ReturnCode Code { get; } = ReturnCode.Draw();

    /// <summary>By default, one of two items of an answer to <see cref="Signed"/> with <see cref="Code"/>.</summary>
    internal static Answer AnswerOf(Person owner, int item, ReturnCode? code = null, SignedRequest? request = null) =>
        Answer.Make(request ?? Signed, item, [0, 1], owner.Signing.Public, code ?? Code, StatedLevel.User);

    /// <summary>The grant for an answer, as it arrives at the bank.</summary>
    /// <param name="owner">Who signs.</param>
    /// <param name="answer">The answer.</param>
    /// <param name="consent">Another consent than the answer's.</param>
    /// <param name="change">Changes the grant before it is signed.</param>
    internal static ArrivedGrant Give(Person owner, Answer answer, byte[]? consent = null, Func<Grant, Grant>? change = null)
    {
        consent ??= answer.WriteConsent(Now);
        var grant = new Grant(
            GrantId.Draw(),
            owner.Account,
            Bank.Account,
            Bank.Reading.Public.Thumbprint,
            AttributeId.Draw(),
            1,
            Person.Hash("manifest"),
            Now,
            Now + Request.ReadFor,
            ObjectHash.Of(consent)
        );
        return new ArrivedGrant(
            (change?.Invoke(grant) ?? grant).Sign(owner.Signing),
            answer.SealForReader(consent, Bank.Reading.Public),
            Now
        );
    }

    internal static AnsweredGrant? Check(ArrivedGrant arrived) =>
        AnswerRule.Check(arrived, Bank.Account, [Bank.Reading], Bank.Signing.Public);

    internal static string FieldOf(Func<object?> read) => Assert.Throws<VaultFormatException>(read).Fault.Field;

    /// <summary>Changed input may be read or refused. Any other exception would stop an app.</summary>
    internal static void AssertReadOrRefused<TRefusal>(Func<object?> read, string input)
    {
        Exception? error = Record.Exception(read);
        Assert.True(error is null or TRefusal, $"{input}: {error}");
    }
}
