using Custodian.Client;
using Custodian.Client.Stretching;
using static Custodian.EndToEnd.Tests.Faults.DocumentedExceptions;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>
/// In the most similar existing system, odd input crashed the app. Here, every input of an app or its user leads to a result or a
/// documented exception.
/// </summary>
[Collection(FiveNodes.Collection)]
public sealed class OddInputTests(FiveNodes five)
{
    private const string Secret = "four words make sense";
    private const string Text = "System.ReadOnlySpan{System.Char}";
    private const string Change = $"CustodianClient.ChangeSecretAsync({Text},{Text},Custodian.Client.EnrollOptions";

    private Realm Realm => five.Realm;

    /// <summary>Unusual and unsuitable secrets.</summary>
    private static readonly string[] Secrets =
    [
        "",
        " ",
        "\0",
        "\ud800",
        "\udc00x",
        "a\ud800\udc00b",
        "\u0378",
        "\uffff",
        "\ufeffx",
        "\u202e",
        "\n",
        "e\u0301",
        "\ufdfa",
        new('x', 100_000),
        new('\u0301', 5000),
        new('\ufdfa', 20_000),
    ];

    /// <summary>What an app may return for a node in place of its token. None of these gives the key.</summary>
    private static readonly Func<string, string, string?>[] BadTokens =
    [
        (_, _) => null,
        (_, _) => "",
        (_, _) => "..",
        (_, _) => "a.b.c",
        (_, _) => new string('a', 3_000_000),
        (_, good) => good + "\r\nx: y",
        (_, good) => good.Replace(".", ".\n", StringComparison.Ordinal),
        (_, good) => good + "\u20ac",
        (_, good) => good + "\0",
        (_, good) => good[..^4],
        (_, good) => good + new string('A', 200_000),
        (_, _) => throw new InvalidOperationException("no"),
        (_, _) => throw new OperationCanceledException(),
        (_, _) => throw new FormatException("odd"),
    ];

    /// <summary>Odd tokens that give the key. Blanks around a token do not count, and one of five nodes may lack its token.</summary>
    private static readonly Func<string, string, string?>[] UsableTokens =
    [
        (_, good) => "\n" + good,
        (node, good) => node.Contains('1', StringComparison.Ordinal) ? null : good,
    ];

    /// <summary>Options that every client refuses.</summary>
    private static readonly Action<CustodianClientOptions>[] RefusedOptions =
    [
        o => o.Token = null,
        o => o.TimeProvider = null!,
        o => o.LoggerFactory = null!,
        o => o.Stretching = null!,
        o => o.ConnectTimeout = TimeSpan.Zero,
        o => o.ConnectTimeout = TimeSpan.MinValue,
        o => o.ConnectTimeout = TimeSpan.MaxValue,
        o => o.AttemptTimeout = TimeSpan.FromMilliseconds(9),
        o => o.AttemptTimeout = TimeSpan.FromHours(25),
        o => o.AttemptTimeout = Timeout.InfiniteTimeSpan,
        o => o.MaxRetries = -1,
        o => o.MaxRetries = int.MaxValue,
        o => o.RetryDelay = TimeSpan.FromTicks(-1),
        o => o.RetryDelay = TimeSpan.MaxValue,
        o => o.SlowNodeGrace = Timeout.InfiniteTimeSpan,
        o => o.SlowNodeGrace = TimeSpan.MaxValue,
        o => o.Patience = TimeSpan.MinValue,
        o => o.Patience = TimeSpan.MaxValue,
        o => o.MaxAttempts = 0,
        o => o.MaxAttempts = int.MinValue,
        o => o.MaxAttempts = 101,
        o => o.Stretching = new StretchingCost(0, 0, 0),
        o => o.Stretching = new StretchingCost(-1, 1, 1),
        o => o.Stretching = new StretchingCost(19456, 1, int.MaxValue),
        o => o.Stretching = new StretchingCost(int.MaxValue, 1, 1),
    ];

    /// <summary>Options that no record takes, each with its exception.</summary>
    private static readonly (EnrollOptions Options, Type Refusal)[] RefusedEnrollOptions =
    [
        (new() { Label = null! }, typeof(ArgumentException)),
        (new() { ContentType = null! }, typeof(ArgumentException)),
        (new() { Label = "\ud800" }, typeof(ArgumentException)),
        (new() { Label = new('x', 70_000) }, typeof(KeyTooLargeException)),
    ];

    /// <summary>Extreme options that a client accepts.</summary>
    private static readonly Action<CustodianClientOptions>[] TakenOptions =
    [
        o => o.ConnectTimeout = TimeSpan.FromTicks(1),
        o => (o.AttemptTimeout, o.MaxRetries) = (TimeSpan.FromMilliseconds(10), 0),
        o => (o.ConnectTimeout, o.AttemptTimeout, o.Patience) = (TimeSpan.FromHours(24), TimeSpan.FromHours(24), TimeSpan.FromHours(24)),
        o => (o.MaxRetries, o.RetryDelay) = (10, TimeSpan.Zero),
        o => (o.SlowNodeGrace, o.Patience) = (TimeSpan.Zero, TimeSpan.Zero),
        o => (o.MaxRetries, o.RetryDelay) = (0, TimeSpan.FromHours(1)),
        o => o.SlowNodeGrace = TimeSpan.FromHours(24),
    ];

    /// <summary>The moments of a check: a stage, and how many nodes are done with it.</summary>
    private static readonly (CustodyStage Stage, int Done)[] Moments =
    [
        (CustodyStage.Stretching, 0),
        .. from stage in new[] { CustodyStage.Describing, CustodyStage.Evaluating, CustodyStage.Confirming }
        from done in Enumerable.Range(0, 3)
        select (stage, done),
    ];

    [Fact]
    [Trait("Stage", "endtoend-rest")]
    public async Task AnyCall_OddSecrets_ThrowsOnlyWhatIsDocumented()
    {
        var draws = new Draws("odd/secrets");
        ILookup<bool, string> secrets = Secrets
            .Concat(Enumerable.Range(0, Effort.Times(200, 5000)).Select(_ => Odd(draws)))
            .ToLookup(IsUsable);
        await using CustodianClient device = Realm.Client(Realm.NewSubject());
        foreach (string secret in secrets[false])
        {
            Assert.All(await UseAsync(device, secret), thrown => Assert.IsType<UnsupportedSecretException>(thrown));
        }

        Assert.True(secrets[true].Count() > 10, "too few of the secrets can be used");
        foreach ((_, string secret) in Effort.Rounds(3, 200).Zip(secrets[true].OrderBy(_ => draws.Next(int.MaxValue))))
        {
            Assert.All(await UseAsync(device, secret), thrown => Assert.Null(thrown));
            Assert.All(await UseAsync(device, secret, isEnrolling: false), thrown => Assert.IsType<RecordNotFoundException>(thrown));
        }
    }

    [Fact]
    public async Task AnyCall_OddSecretsOfARecordThatIsThere_ThrowsOnlyWhatIsDocumented()
    {
        string subject = Realm.NewSubject();
        await Realm.EnrolAsync(subject, Secret, Realm.NewKey());
        await using CustodianClient device = Realm.Client(subject);
        var draws = new Draws("odd/wrong secrets");
        foreach (string secret in Secrets.Where(IsUsable).OrderBy(_ => draws.Next(int.MaxValue)).Take(Effort.Times(2, 20)))
        {
            Assert.All(await UseAsync(device, secret, isEnrolling: false), thrown =>
                Assert.True(thrown is WrongSecretException or LockedException { IsExhausted: true }, $"{thrown}")
            );
        }
    }

    [Fact]
    public async Task AnyCall_OddTokens_ThrowsOnlyWhatIsDocumentedAndBlamesNoNode()
    {
        string subject = Realm.NewSubject();
        await Realm.EnrolAsync(subject, Secret, Realm.NewKey());
        foreach ((int index, Func<string, string, string?> odd) in BadTokens.Concat(UsableTokens).Index())
        {
            await using CustodianClient device = Realm.Client(subject, o =>
            {
                o.MaxRetries = 0;
                o.Token = (node, _) => ValueTask.FromResult(odd(node.Value, Realm.Issuer.TokenFor(node.Value, subject))!);
            });
            Exception? failure = await OnlyAsync("CustodianClient.RecoverAsync", () => device.RecoverAsync(Secret));
            Assert.True(failure is null == UsableTokens.Contains(odd), $"token {index}: {failure?.Message ?? "the key came back"}");
            Assert.DoesNotContain(((failure as CustodyException)?.Nodes.Values ?? []), n => n.Condition == NodeCondition.Faulty);
        }
    }

    [Fact]
    public async Task AnyCall_OddKeysAndOptions_ThrowsOnlyWhatIsDocumented()
    {
        await using CustodianClient device = Realm.Client(Realm.NewSubject());
        Assert.IsType<ArgumentException>(await EnrolAsync(0));
        Assert.IsType<KeyTooLargeException>(await EnrolAsync(64 * 1024));
        Assert.IsType<KeyTooLargeException>(await EnrolAsync(10_000_000));

        // Control characters are text, so this record is stored. All later calls must leave it as it is.
        EnrollOptions odd = new() { ContentType = "\0\n" };
        Assert.Null(await EnrolAsync(3, odd));
        Assert.Null(await OnlyAsync(Change, () => device.ChangeSecretAsync(Secret, Secret, odd)));

        foreach ((EnrollOptions options, Type refusal) in RefusedEnrollOptions)
        {
            Assert.IsAssignableFrom(refusal, await EnrolAsync(3, options));
            Assert.IsAssignableFrom(refusal, await OnlyAsync(Change, () => device.ChangeSecretAsync(Secret, "other", options)));
        }

        foreach (int length in new[] { 0, 1, 31, 32, 33, 100_000 })
        {
            using var owner = new SecretBytes(new byte[length]);
            Assert.IsType<OwnerKeyRejectedException>(
                await OnlyAsync("CustodianClient.DeleteAsync(Custodian.Client.SecretBytes", () => device.DeleteAsync(owner))
            );
            Assert.IsType<OwnerKeyRejectedException>(
                await OnlyAsync("CustodianClient.ReplaceAsync(Custodian.Client.SecretBytes", () =>
                    device.ReplaceAsync(owner, "key"u8, Secret)
                )
            );
        }

        using RecoverResult recovered = await device.RecoverAsync(Secret);
        Assert.Equal((2UL, odd.ContentType), (recovered.Record.Generation, recovered.ContentType));
        Assert.True(recovered.PrivateKey.FixedTimeEquals([1, 1, 1]));

        Task<Exception?> EnrolAsync(int keyLength, EnrollOptions? options = null) =>
            OnlyAsync("CustodianClient.EnrollAsync", () =>
                device.EnrollAsync(Enumerable.Repeat((byte)1, keyLength).ToArray(), Secret, options)
            );
    }

    [Fact]
    [Trait("Stage", "endtoend-rest")]
    public async Task Client_OddOptions_IsRefusedAtOnceOrWorks()
    {
        string subject = Realm.NewSubject();
        await Realm.EnrolAsync(subject, Secret, Realm.NewKey());
        foreach (Action<CustodianClientOptions> odd in RefusedOptions)
        {
            Exception? refused = await OnlyAsync("CustodianClient.#ctor", () => Task.FromResult(Realm.Client(subject, odd)));
            Assert.IsAssignableFrom<ArgumentException>(refused);
        }

        foreach (Action<CustodianClientOptions> odd in TakenOptions)
        {
            await using CustodianClient device = Realm.Client(subject, odd);
            Exception? failure = await OnlyAsync("CustodianClient.RecoverAsync", () => device.RecoverAsync(Secret));
            Assert.True(
                failure is null or TooFewNodesException { IsTransient: true } or TooFewNodesException { CostAttempt: true },
                $"{failure}"
            );
        }
    }

    [Fact]
    public async Task Session_UsedAgainAndAfterDispose_ThrowsOnlyWhatIsDocumented()
    {
        string subject = Realm.NewSubject();
        await Realm.EnrolAsync(subject, Secret, Realm.NewKey());
        await using CustodianClient device = Realm.Client(subject);
        RecoverySession session = await device.PrepareRecoveryAsync();
        Task<Exception?> first;
        await using (Realm.Nodes[0].Paused())
        await using (Realm.Nodes[1].Paused())
        await using (Realm.Nodes[2].Paused())
        {
            // Too few nodes answer, so the first recovery still runs.
            first = RecoverAsync(session);
            Assert.IsType<InvalidOperationException>(await RecoverAsync(session));
        }

        Assert.Null(await first);
        Assert.Null(await RecoverAsync(session));
        session.Dispose();
        session.Dispose();

        Assert.InRange(session.AttemptsLeft, 8, 10);
        Assert.Equal((TimeSpan.Zero, 5, 5), (session.Delay, session.Nodes.Count, session.Account.Nodes.Count));
        await RecoverAsync(session);
        RecoverResult recovered = await device.RecoverAsync(Secret);
        recovered.Dispose();
        Assert.IsType<ObjectDisposedException>(
            await OnlyAsync(
                "CustodianClient.ReplaceAsync(Custodian.Client.RecoverResult",
                () => device.ReplaceAsync(recovered, "key"u8, Secret),
                typeof(ObjectDisposedException)
            )
        );
        Assert.Equal(5, (await recovered.Settlement).Confirmed.Length);
        device.Dispose();
        Assert.NotNull(await RecoverAsync(session));

        static Task<Exception?> RecoverAsync(RecoverySession session) =>
            OnlyAsync(
                "RecoverySession.RecoverAsync(System.ReadOnlySpan{System.Char}",
                async () =>
                {
                    RecoverResult result = await session.RecoverAsync(Secret);
                    await result.Settlement;
                    return result;
                },
                typeof(ObjectDisposedException)
            );
    }

    [Fact]
    public async Task AnyCall_CancelledOrDisposedAtAnyMoment_ThrowsOnlyWhatIsDocumented()
    {
        string subject = Realm.NewSubject();
        await Realm.EnrolAsync(subject, Secret, Realm.NewKey());
        var draws = new Draws("odd/disposed");
        Type[] ended = [typeof(OperationCanceledException), typeof(ObjectDisposedException)];
        foreach (int _ in Effort.Rounds(6, 60))
        {
            using var cancellation = new CancellationTokenSource();
            CustodianClient device = Realm.Client(subject);
            (CustodyStage stage, int done) = draws.Pick(Moments);
            StageSignal moment = new(stage, done);
            Task<Exception?>[] calls =
            [
                OnlyAsync("CustodianClient.RecoverAsync", () => device.RecoverAsync(Secret, cancellation: cancellation.Token), ended),
                OnlyAsync("CustodianClient.CheckAsync", () => device.CheckAsync(Secret, moment, cancellation.Token), ended),
                OnlyAsync("CustodianClient.DescribeAsync", () => device.DescribeAsync(cancellation: cancellation.Token), ended),
            ];
            await moment.ReachedAsync(calls[1]);
            if (draws.Chance(50))
            {
                await cancellation.CancelAsync();
            }

            await Task.WhenAll(Task.Run(device.Dispose), Task.Run(device.Dispose), Task.Run(async () => await device.DisposeAsync()));
            await Task.WhenAll(calls);
            Assert.IsType<ObjectDisposedException>(
                await OnlyAsync("CustodianClient.RecoverAsync", () => device.RecoverAsync(Secret), ended)
            );
        }
    }

    /// <summary>
    /// Uses a secret in every call that takes one, from the enrolment to the deletion. Returns the exception of each call, or null.
    /// </summary>
    private static async Task<IReadOnlyList<Exception?>> UseAsync(CustodianClient device, string secret, bool isEnrolling = true) =>
        [
            .. isEnrolling
                ? [await OnlyAsync("CustodianClient.EnrollAsync", () => device.EnrollAsync("key"u8, secret))]
                : Array.Empty<Exception?>(),
            await OnlyAsync("CustodianClient.CheckAsync", () => device.CheckAsync(secret)),
            await OnlyAsync("CustodianClient.RecoverAsync", () => device.RecoverAsync(secret)),
            await OnlyAsync(Change, () => device.ChangeSecretAsync(secret, secret)),
            await OnlyAsync("CustodianClient.DeleteAsync(System.ReadOnlySpan{System.Char}", () => device.DeleteAsync(secret)),
        ];

    private static bool IsUsable(string secret)
    {
        bool usable = UserSecret.TryNormalise(secret, out SecretBytes? utf8, out _);
        utf8?.Dispose();
        return usable;
    }

    /// <summary>A random text. It may contain half surrogate pairs, invalid characters and valid ones.</summary>
    private static string Odd(Draws draws) =>
        string.Concat(
            Enumerable
                .Range(0, draws.Next(8))
                .Select(_ =>
                    draws.Next(8) switch
                    {
                        0 => ((char)draws.Between(0xd800, 0xdfff)).ToString(),
                        1 => ((char)draws.Next(0x10000)).ToString(),
                        2 => new System.Text.Rune(draws.Between(0x1f300, 0x1f64f)).ToString(),
                        3 => ((char)draws.Between(0x300, 0x36f)).ToString(),
                        _ => ((char)draws.Between(0, 0x2ff)).ToString(),
                    }
                )
        );
}
