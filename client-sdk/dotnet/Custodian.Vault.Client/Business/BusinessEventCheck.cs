using Google.Protobuf;
using Grant = Custodian.Vault.Protocol.Grant;

namespace Custodian.Vault.Business;

/// <summary>Sorts what one Change of a stranger did into events and skipped grants. It needs no contact, and no earlier event.</summary>
internal sealed class BusinessEventCheck
{
    private readonly VaultAccount _business;
    private readonly Keyring _keyring;
    private readonly List<BusinessEvent> _events = [];
    private readonly List<SkippedGrant> _skipped = [];
    private readonly Dictionary<AnsweredGrant, ArrivedGrant> _answered = new(ReferenceEqualityComparer.Instance);

    private BusinessEventCheck(VaultAccount business, Keyring keyring) => (_business, _keyring) = (business, keyring);

    internal IReadOnlyList<BusinessEvent> Events => _events;

    internal IReadOnlyList<SkippedGrant> Skipped => _skipped;

    /// <param name="group">The events of one Change. An answer counts only if all its grants are among them.</param>
    internal static BusinessEventCheck Of(IReadOnlyList<GrantEvent> group, VaultAccount business, Keyring keyring)
    {
        var check = new BusinessEventCheck(business, keyring);
        check.TryEach(group.Where(told => told.Kind == GrantEventKind.Granted), check.CheckGrant);
        check.TakeAnswers();
        check.TryEach(group.Where(told => ChangeOf(told.Kind) is not null), check.TakeChange);
        return check;
    }

    private static GrantChange? ChangeOf(GrantEventKind kind) =>
        kind switch
        {
            GrantEventKind.Withdrawn => GrantChange.Withdrawn,
            GrantEventKind.OwnerDeleted => GrantChange.AccountDeleted,
            GrantEventKind.OwnerSetAside => GrantChange.AccountSetAside,
            GrantEventKind.OwnerBack => GrantChange.AccountBack,
            _ => null,
        };

    private static VaultFormatException NoAnswer() => new("consent", "part of an answer to a request");

    private void TryEach(IEnumerable<GrantEvent> events, Action<GrantEvent> take)
    {
        foreach (GrantEvent told in events)
        {
            try
            {
                take(told);
            }
            catch (Exception wrong) when (wrong is not OutOfMemoryException)
            {
                // Anybody with a login wrote these bytes. If they tripped a library, the events would stop at them for good.
                Skip(
                    ObjectHash.Of(told.Grant?.Grant ?? ""),
                    wrong is VaultFormatException ? wrong.Message : $"unexpected {wrong.GetType().Name}"
                );
            }
        }
    }

    private void CheckGrant(GrantEvent told)
    {
        var arrived = new ArrivedGrant(told.Grant.Grant, told.Grant.Consent.ToStringUtf8(), told.Grant.GrantedMs);
        _answered[
            AnswerRule.Check(arrived, _business, _keyring.ReadingKeys(_business.Vault), _keyring.Signing.Public) ?? throw NoAnswer()
        ] = arrived;
    }

    private void TakeAnswers()
    {
        TakenAnswers taken = AnswerRule.Take(_answered.Keys);
        foreach (WholeAnswer answer in taken.Whole)
        {
            var held = SealedAnswer.Of(answer.Grants.Select(grant => _answered[grant]));
            _events.Add(new AnswerArrived(answer.Id.ToString(), VaultTime.Of(answer.ArrivedMs), answer.Request.Request.Reference, held));
        }

        foreach (AnsweredGrant grant in taken.Incomplete.Concat(taken.Refused))
        {
            Skip(grant.Hash, "the answer should have exactly one grant for each of its items");
        }
    }

    private void TakeChange(GrantEvent told)
    {
        GrantChange change = ChangeOf(told.Kind)!.Value;
        var grant = ObjectHash.Of(told.Grant.Grant);
        PublicJwk signing = SignerOf(told.Grant.Grant, told.Grant.Consent);
        if (change == GrantChange.Withdrawn)
        {
            AnswerRule.CheckWithdrawal(told.Grant.Withdrawal, told.Grant.Grant, signing, hasNewKeys: told.Grant.NewSigning.Length > 0);
        }

        // An account can be set aside more than once. The other two end a grant, whenever a restored vault tells of them.
        long when = change is GrantChange.AccountSetAside or GrantChange.AccountBack ? told.TimeMs : 0;
        var id = ObjectHash.Of(FormattableString.Invariant($"{(int)told.Kind} {grant} {when}"));
        _events.Add(new GrantChanged(id.ToString(), VaultTime.Of(told.TimeMs), grant.ToString(), change));
    }

    /// <summary>
    /// The customer's key. This does not check who signed the request: a business that has replaced its keys must still learn that an
    /// earlier consent has ended.
    /// </summary>
    private PublicJwk SignerOf(string grant, ByteString readersConsent)
    {
        string jwe = readersConsent.ToStringUtf8();
        (byte[] consent, byte[] answer) = Answer.IsInside(jwe)
            ? Answer.OpenGranted(jwe, _keyring.ReadingKeys(_business.Vault))
            : throw NoAnswer();
        PublicJwk signing = Answer.Read(answer, consent).Signing;
        return Grant.Verify(grant, signing).Reader == _business ? signing : throw new VaultFormatException("grant.reader", "this account");
    }

    private void Skip(ObjectHash grant, string reason) => _skipped.Add(new SkippedGrant(grant.ToString(), ForeignText.Line(reason)));
}
