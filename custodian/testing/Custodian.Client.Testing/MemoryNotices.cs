using Custodian.Protocol.Wire;
using Address = Custodian.Protocol.Wire.NoticeState.Types.Address;

namespace Custodian.Client.Testing;

/// <summary>The addresses at one server (notices.md, "Addresses"). It sends nothing, and no address ever ends. Thread-safe.</summary>
internal sealed class MemoryNotices(TimeProvider time)
{
    private const int MostAddresses = 4;

    private static readonly TimeSpan s_afterRemoval = TimeSpan.FromDays(30);

    private readonly Dictionary<(string Issuer, string Subject), Address[]> _addresses = [];

    internal bool SendsMail { get; set; } = true;

    /// <summary>Changes each answer, or throws a refusal.</summary>
    internal Action<NoticeState> Edit { get; set; } = _ => { };

    internal NoticeState Get(TestTokens.Claims login)
    {
        NoticeState state = new() { Mail = SendsMail };
        lock (_addresses)
        {
            state.Addresses.Add(SendsMail ? Of(login).Select(row => row.Clone()) : []);
        }

        Edit(state);
        return state;
    }

    internal NoticeState Set(TestTokens.Claims login, IList<string> given, string language)
    {
        lock (_addresses)
        {
            Address[] before = Of(login);
            IEnumerable<Address> added = given
                .Except(before.Select(row => row.Address_))
                .Select(address => new Address { Address_ = address, Language = language });
            Address[] after = [.. before.Select(row => Marked(row, isRemoved: !given.Contains(row.Address_))), .. added];
            _addresses[(login.Issuer, login.Subject)] =
                !SendsMail ? before
                : after.Length <= MostAddresses ? after
                : throw RefusedCall.Because(RefusalReason.QuotaExceeded);
        }

        return Get(login);
    }

    private Address[] Of(TestTokens.Claims login) => _addresses.GetValueOrDefault((login.Issuer, login.Subject), []);

    private Address Marked(Address row, bool isRemoved) =>
        row.Removed == isRemoved
            ? row
            : new Address(row)
            {
                Removed = isRemoved,
                EndsUnixMs = isRemoved ? (time.GetUtcNow() + s_afterRemoval).ToUnixTimeMilliseconds() : 0,
            };
}
