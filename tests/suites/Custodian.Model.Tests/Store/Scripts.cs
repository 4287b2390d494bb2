using FsCheck;
using FsCheck.Fluent;

namespace Custodian.Model.Tests.Store;

/// <summary>
/// Draws random scripts. Most steps are invalid calls that a node must refuse. Between them are short sequences that reach interesting
/// states.
/// </summary>
internal static class Scripts
{
    internal const int Attempts = 8;

    private static readonly TimeSpan[] s_leaps =
    [
        TimeSpan.FromMilliseconds(1),
        TimeSpan.FromSeconds(29.999),
        TimeSpan.FromSeconds(30),
        TimeSpan.FromSeconds(60),
        TimeSpan.FromMilliseconds(60_001),
        TimeSpan.FromMinutes(2),
        TimeSpan.FromHours(25),
        TimeSpan.FromDays(3650),
        TimeSpan.FromSeconds(-1),
        TimeSpan.FromSeconds(-90),
        TimeSpan.FromDays(-2),
    ];

    internal static Arbitrary<Script> Arbitrary { get; } = Arb.From(Gen.Sized(Draw), script => script.Shrink());

    /// <summary>The life of one account, with each kind of step.</summary>
    internal static Script Fixed { get; } =
        new([
            new Deposit('A', null, null, OtherShare: false, Signed: false),
            new Deposit('A', null, null, OtherShare: false, Signed: true),
            new Deposit('B', null, null, OtherShare: false, Signed: true),
            new Activate('A', Signed: true),
            new Deposit('B', Replacing: 'A', null, OtherShare: false, Signed: true),
            new Activate('B', Signed: true),
            new Activate('A', Signed: true),
            new Deposit('C', Replacing: 'B', null, OtherShare: false, Signed: true),
            new Retire('A', By: 'B'),
            new Evaluate('B', Attempt: 0, Point: 0, HsmFails: true),
            new Evaluate('B', Attempt: 0, Point: 0, HsmFails: false),
            new Evaluate('B', Attempt: 0, Point: 0, HsmFails: false),
            new Clock(TimeSpan.FromDays(-2)),
            new Evaluate('B', Attempt: 0, Point: 0, HsmFails: false),
            new Crash(),
            new Confirm('B', Attempt: 1, OtherSequence: false, Signed: true),
            new Confirm('B', Attempt: 0, OtherSequence: false, Signed: true),
            new Backup(),
            new CrashIn(new Evaluate('B', Attempt: 1, Point: 0, HsmFails: false)),
            new Restart(),
            new Restore(),
            new Evaluate('B', Attempt: 2, Point: 0, HsmFails: false),
            new Evaluate('B', Attempt: 3, Point: 0, HsmFails: false),
            .. Enumerable.Range(3, 5).SelectMany(a => new Step[] { new Clock(TimeSpan.FromDays(1)), new Evaluate('B', a, 0, false) }),
            new Delete('B', Believed: 'A', Signed: true),
        ]);

    private static Gen<Script> Draw(int size) => from rows in Row().ArrayOf(4 + size) select new Script([.. rows.SelectMany(r => r)]);

    /// <summary>The first records are drawn most often, because many steps must affect the same few records.</summary>
    private static Gen<char> Name() =>
        Gen.Frequency(
            (18, Gen.Elements("ABCD".ToCharArray())),
            (4, Gen.Elements("EFG".ToCharArray())),
            (1, Gen.Elements(Cast.Mine.ToCharArray())),
            (3, Gen.Elements(Cast.Theirs.ToCharArray()))
        );

    private static Gen<char?> Maybe() => Gen.Frequency((1, Gen.Constant((char?)null)), (2, Name().Select(n => (char?)n)));

    private static Gen<bool> Mostly() => Gen.Frequency((9, Gen.Constant(true)), (1, Gen.Constant(false)));

    private static Gen<bool> Rarely() => Mostly().Select(often => !often);

    private static Gen<int> Attempt() => Gen.Choose(0, Attempts - 2);

    private static Gen<Step[]> Row() =>
        Gen.Frequency(
            (12, Call().Select(s => new[] { s })),
            (3, Event().Select(s => new[] { s })),
            (4, Enrolment()),
            (3, Recovery()),
            (2, Guesses()),
            (2, Resend()),
            (2, PutBack()),
            (1, Gen.Elements(ManySuperseded(), ManyTombstones()))
        );

    private static Gen<Step> Call() =>
        Gen.Frequency(
            (
                4,
                from r in Name()
                from p in Maybe()
                from d in Maybe()
                from o in Rarely()
                from s in Mostly()
                select (Step)new Deposit(r, p, d, o, s)
            ),
            (3, from r in Name() from s in Mostly() select (Step)new Activate(r, s)),
            (7, from r in Name() from a in Attempt() from p in Rarely() from h in Rarely() select (Step)new Evaluate(r, a, p ? 1 : 0, h)),
            (3, from r in Name() from a in Attempt() from o in Rarely() from s in Mostly() select (Step)new Confirm(r, a, o, s)),
            (3, from r in Name() from b in Name() select (Step)new Retire(r, b)),
            (2, from r in Name() from b in Gen.Elements('P', 'A', 'S') from s in Mostly() select (Step)new Delete(r, b, s))
        );

    private static Gen<Step> Event() =>
        Gen.Frequency(
            (5, Gen.Elements(s_leaps).Select(l => (Step)new Clock(l))),
            (2, Gen.Constant((Step)new Restart())),
            (2, Gen.Constant((Step)new Crash())),
            (3, Call().Select(c => (Step)new CrashIn(c))),
            (2, Gen.Constant((Step)new Backup())),
            (1, Gen.Constant((Step)new Restore()))
        );

    private static Gen<Step[]> Enrolment() =>
        from old in Name()
        let next = Next(old)
        select new Step[]
        {
            new Deposit(old, null, null, false, true),
            new Activate(old, true),
            new Deposit(next, old, null, false, true),
            new Activate(next, true),
        };

    private static Gen<Step[]> Recovery() =>
        from r in Name()
        from a in Attempt()
        select new Step[] { new Evaluate(r, a, 0, false), new Confirm(r, a, false, true) };

    private static Gen<Step[]> Resend() =>
        from r in Name()
        from a in Attempt()
        select new Step[] { new Evaluate(r, a, 0, false), new Evaluate(r, a, 0, true), new Confirm(r, a, false, true) };

    /// <summary>The backup does not contain the charge that follows it.</summary>
    private static Gen<Step[]> PutBack() =>
        from r in Name()
        from a in Attempt()
        select new Step[] { new Backup(), new Evaluate(r, a, 0, false), new Restore(), new Evaluate(r, a + 1, 0, false) };

    /// <summary>Uses up all attempts of a record, with or without the required delays.</summary>
    private static Gen<Step[]> Guesses() =>
        from r in Name()
        from wait in Gen.Elements(s_leaps)
        select Enumerable.Range(0, 6).SelectMany(a => new Step[] { new Evaluate(r, a, 0, false), new Clock(wait) }).ToArray();

    /// <summary>Creates more SUPERSEDED records than a node holds.</summary>
    private static Step[] ManySuperseded() =>
        [
            .. Cast
                .Mine.Zip(Cast.Mine[1..])
                .Take(10)
                .SelectMany(pair =>
                    new Step[] { new Deposit(pair.Second, pair.First, null, false, true), new Activate(pair.Second, true) }
                ),
        ];

    /// <summary>Creates more tombstones than a node keeps.</summary>
    private static Step[] ManyTombstones() =>
        [.. Cast.Mine.SelectMany(name => new Step[] { new Deposit(name, null, null, false, true), new Delete(name, 'P', true) })];

    private static char Next(char name) =>
        name switch
        {
            'A' => 'B',
            'B' or 'C' => 'D',
            'T' => 'A',
            'c' => 'a',
            _ => (char)(name + 1),
        };
}
