using Custodian.Server.Notices;

namespace Custodian.Node.Tests.Notices;

/// <summary>The pure rules of notices.md, "Addresses".</summary>
public sealed class AddressRuleTests
{
    private const long Now = 1_790_000_000_000;
    private const long Day = AddressRule.DayMs;

    [Fact]
    public void Parse_MutatedAddress_IsRefusedWithItsFieldOrIsSafeInAHeader()
    {
        List<bool> taken = [];
        foreach (string mutant in Mutants.OfText("ann.lee+keys@mail.example", Effort.Rounds(2_000, 100_000), "addresses"))
        {
            Exception? failure = Record.Exception(() => AddressRule.Parse(["ok@example.com", mutant], "en"));
            taken.Add(failure is null);
            if (failure is null)
            {
                Assert.Matches("""\A[!-~-[A-Z<>(),;:"\\\[\]@]]+@[a-z0-9.-]+\z""", mutant);
                Assert.EndsWith(mutant[mutant.IndexOf('@')..], AddressRule.MailboxOf(mutant), StringComparison.Ordinal);
            }
            else
            {
                Assert.Equal("addresses[1]", Assert.IsType<RefusedException>(failure).Refusal.Fault!.Field);
            }
        }

        Assert.Equal([false, true], taken.Distinct().Order());
    }

    [Theory]
    [InlineData("a.n.n@example.com", "ann@example.com")]
    [InlineData("ann+a.b+c@example.com", "ann@example.com")]
    [InlineData("ann@mail.example.com", "ann@mail.example.com")]
    public void MailboxOf_DotsAndAPartBehindAPlus_DoNotMatter(string address, string mailbox) =>
        Assert.Equal(mailbox, AddressRule.MailboxOf(address));

    [Fact]
    public void Decide_AnyCalls_KeepTheBounds_AndEndNoAddressSoonerThanThirtyDaysAfterItWasPresent()
    {
        var draws = new Draws("calls for addresses");
        (List<StoredAddress> stored, long now, int refused) = ([], Now, 0);
        Dictionary<string, long> lastPresent = [];
        foreach (int round in Effort.Rounds(2_000, 100_000))
        {
            now += draws.Next(8) * Day;
            stored.RemoveAll(address => address.EndsMs != 0 && address.EndsMs <= now);
            stored.FindAll(address => !address.IsRemoved).ForEach(address => lastPresent[address.Address] = now);
            AddressRequest request = AddressRule.Parse(
                [.. Enumerable.Range(0, draws.Next(3)).Select(_ => $"{draws.Next(7)}@x.example")],
                "en"
            );
            if (stored.Select(address => address.Address).Union(request.Addresses).Count() > 4)
            {
                RefusedException full = Assert.Throws<RefusedException>(() => AddressRule.Decide(stored, request, true, now));
                Assert.Equal(RefusalReason.QuotaExceeded, full.Refusal.Reason);
                refused++;
                continue;
            }

            stored = AddressRule.Decide(stored, request, hasSomething: true, now);

            Assert.Equal(request.Addresses.Order(), stored.Where(each => !each.IsRemoved).Select(each => each.Address).Order());
            Assert.Equal(stored, AddressRule.Decide(stored, request, hasSomething: true, now + 1));
            Assert.All(lastPresent.Where(last => now < last.Value + (30 * Day)), last =>
                Assert.Contains(stored, each => each.Address == last.Key && (each.EndsMs == 0 || each.EndsMs == last.Value + (30 * Day)))
            );
        }

        Assert.True(refused > 0);
    }

    /// <summary>The login stored or lost its record while mail was off.</summary>
    [Theory]
    [InlineData(true, Now + Day, 0)]
    [InlineData(false, 0, Now + (30 * Day))]
    [InlineData(false, Now + Day, Now + Day)]
    public void Decide_SameAddressAgain_HasAnEndOnlyIfTheLoginHasNothing_AndNeverALaterOne(bool hasSomething, long endsMs, long expected)
    {
        var stored = new StoredAddress(1, "ann@example.com", "de", IsRemoved: false, endsMs);

        List<StoredAddress> next = AddressRule.Decide([stored], new AddressRequest([stored.Address], "en"), hasSomething, Now);

        Assert.Equal([stored with { EndsMs = expected }], next);
    }

    [Fact]
    public void TypeName_OfEveryKind_IsInTheSpecification()
    {
        string spec = Repository.Read("docs/spec/notices.md");

        Assert.All(Enum.GetValues<NoticeKind>(), kind => Assert.Contains($"\n| `{kind.TypeName}` |", spec, StringComparison.Ordinal));
    }
}
