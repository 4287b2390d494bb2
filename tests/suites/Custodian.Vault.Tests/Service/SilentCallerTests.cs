using Custodian.Server;
using Custodian.Server.Calls;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Store;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Service;

/// <summary>Calls that begin and send nothing more keep nobody from storing something or from ending a grant.</summary>
public sealed class SilentCallerTests() : ServedVaultTests("limits:account_calls=112", "limits:call_wait_s=120")
{
    // On the wire, a call that has not sent its only message looks like this.
    private static readonly Method<ChangeRequest, ChangeResponse> Change = new(
        MethodType.ClientStreaming,
        "custodian.vault.v1.Vault",
        "Change",
        Marshallers.Create(message => message.ToByteArray(), ChangeRequest.Parser.ParseFrom),
        Marshallers.Create(message => message.ToByteArray(), ChangeResponse.Parser.ParseFrom)
    );

    private readonly TestClock _stillClock = new();
    private string _login = "";

    /// <summary>No silent call ends because time has passed.</summary>
    private protected override TimeProvider VaultClock => _stillClock;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _login = LoginOf("phone");
        _anna = new Device(_vault.ClientWith(_login), _anna.Person) { Counter = _anna.Counter, Last = _anna.Last };
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Upload_WhileSilentOnesHoldAllPlaces_IsTaken(bool isSameLogin)
    {
        await BeginUploadsAsync(isSameLogin ? _login : LoginOf("thief"), count: 17, ended: 1);
        byte[] content = RandomNumberGenerator.GetBytes(1000);
        Assert.Equal(content.Length, await _anna.UploadAsync(content));
    }

    [Fact]
    public async Task Upload_OfASlowPhone_OutlivesAThiefWhoConnectsAgainAndAgain()
    {
        byte[] content = RandomNumberGenerator.GetBytes(1000);
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> slow = _anna.Client.Upload();
        await slow.RequestStream.WriteAsync(Device.StartOf(content));
        await _folder.WaitForUploadAsync(0);
        await BeginUploadsAsync(LoginOf("thief"), count: 60, ended: 45);
        await slow.RequestStream.WriteAsync(new UploadRequest { Data = ByteString.CopyFrom(content) });
        await slow.RequestStream.CompleteAsync();
        Assert.Equal(1000ul, (await slow).Received);
    }

    [Fact]
    public async Task Upload_ThatLostItsPlace_IsToldToComeAgainAndGoesOn()
    {
        byte[] content = RandomNumberGenerator.GetBytes(1_000_000);
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> first = _anna.Client.Upload();
        await first.RequestStream.WriteAsync(Device.StartOf(content));
        await first.RequestStream.WriteAsync(new UploadRequest { Data = ByteString.CopyFrom(content[..400_000]) });

        // Only the oldest call loses its place, so the others must come later.
        await _folder.WaitForUploadAsync(400_000);
        await BeginUploadsAsync(_login, count: 16, ended: 0);
        Assert.Equal("OVERLOADED", await Device.RefusalOf(async () => await first));
        await _anna.UploadRestAsync(content);
    }

    [Fact]
    public async Task Change_WhileSilentOnesHoldAllPlaces_IsApplied()
    {
        List<GrpcChannel> channels = [];
        ServedVault.Connect(_folder, _vault.Address, () => LoginOf("thief"), channels);
        using GrpcChannel channel = Assert.Single(channels);
        CallInvoker invoker = channel.CreateCallInvoker();

        List<Task> calls =
        [
            .. Enumerable.Range(0, 5).Select(_ => invoker.AsyncClientStreamingCall(Change, host: null, new CallOptions()).ResponseAsync),
        ];
        await WaitForEndsAsync(calls, ended: 1);
        await _anna.ApplyAsync(_anna.Next());
    }

    [Fact]
    public async Task Change_LoginEndsWhileItArrives_IsRefused()
    {
        List<GrpcChannel> channels = [];
        ServedVault.Connect(_folder, _vault.Address, () => _folder.TokenFor("anna", LoginCalls.Earlier()), channels);
        using GrpcChannel channel = Assert.Single(channels);
        var calls = Enumerable
            .Range(0, 5)
            .Select(_ => channel.CreateCallInvoker().AsyncClientStreamingCall(Change, null, default))
            .ToList();

        // A call loses its place only after the four others have passed the first check of their login.
        await Task.WhenAny(calls.Select(call => call.ResponseAsync));
        await _anna.EndLoginsAsync();
        var late = calls.First(call => !call.ResponseAsync.IsCompleted);
        await late.RequestStream.WriteAsync(new ChangeRequest());

        Assert.StartsWith("TOKEN_REJECTED", await Device.RefusalOf(() => late.ResponseAsync), StringComparison.Ordinal);
    }

    /// <summary>A thief with a login of Anna's makes Changes up. The vault checks each of them.</summary>
    [Fact]
    public async Task Change_WhileForgedOnesHoldAllPlaces_IsApplied()
    {
        await WhileReadsLastAsync(async end =>
        {
            var thief = new Device(_vault.ClientWith(LoginOf("thief")), new Person("anna")) { Counter = _anna.Counter, Last = _anna.Last };
            List<Task> forged =
            [
                .. Enumerable.Range(0, 5).Select(_ => thief.SendAsync(thief.Next().Sign(thief.Person.Signing), thief.Keyring)),
            ];
            await WaitForEndsAsync(forged, ended: 1);
            Task change = _anna.ApplyAsync(_anna.Next());
            await Task.WhenAny([change, .. forged]);
            end();
            await change;
        });
    }

    /// <summary>Uploads wait for the same readers as the owner's Opens and Changes, so their number must be limited there, too.</summary>
    [Fact]
    public async Task Upload_ThatLostItsPlace_WaitsForNoReaderAnyLonger() =>
        await WhileReadsLastAsync(async _ => await BeginUploadsAsync(LoginOf("thief"), count: 40, ended: 24).WaitAsync(Patience.Limit));

    /// <summary>A thief with a login of Anna's reads a scan again and again, and takes in only the beginning.</summary>
    [Fact]
    public async Task OpenAndRead_WhileUnreadContentsWait_AreAnswered()
    {
        Stored scan = await _anna.PutAsync(RandomNumberGenerator.GetBytes(1 << 20));
        var request = new ReadRequest
        {
            VaultId = Person.Vault.Value,
            Attribute = ByteString.CopyFrom(scan.Attribute.ToArray()),
            Version = 1,
        };

        // A connection carries at most 100 calls.
        string login = LoginOf("thief");
        Protocol.Wire.Vault.VaultClient[] thieves = [_vault.ClientWith(login), _vault.ClientWith(login)];
        AsyncServerStreamingCall<ReadResponse>[] unread = [.. Enumerable.Range(0, 120).Select(i => thieves[i % 2].Read(request))];
        bool[] begun = await Task.WhenAll(unread.Select(BeginsAsync));
        Assert.Contains(false, begun);

        Assert.NotEmpty(await _anna.OpenAsync());
        Assert.Equal(scan.Ciphertext, (await _anna.ReadAsync(scan.Attribute)).Content);
        Array.ForEach(unread, call => call.Dispose());

        static async Task<bool> BeginsAsync(AsyncServerStreamingCall<ReadResponse> call)
        {
            try
            {
                return await call.ResponseStream.MoveNext(CancellationToken.None);
            }
            catch (RpcException refused) when (refused.Status.Detail.StartsWith("OVERLOADED", StringComparison.Ordinal))
            {
                return false;
            }
        }
    }

    /// <summary>A thief with a login of Anna's asks for long answers, and takes only the first message of each.</summary>
    [Fact]
    public async Task Open_WhileUnreadAnswersHoldAllPlaces_IsAnswered()
    {
        string keyring = new('k', 1 << 20);
        await _anna.ApplyAsync(_anna.Next() with { Keyring = ObjectHash.Of(keyring) }, keyring);
        Protocol.Wire.Vault.VaultClient thief = _vault.ClientWith(LoginOf("thief"));
        List<AsyncServerStreamingCall<OpenResponse>> unread = [];
        for (int i = 0; i < 3; i++)
        {
            unread.Add(thief.Open(new OpenRequest { VaultId = Person.Vault.Value }));
            Assert.True(await unread[i].ResponseStream.MoveNext(CancellationToken.None));
        }

        Assert.NotEmpty(await _anna.OpenAsync());
        unread.ForEach(call => call.Dispose());
    }

    /// <summary>An answer begins again, so slow devices that end one another's answers would never get a whole one.</summary>
    [Fact]
    public async Task Open_WhileOtherDevicesTakeInTheirAnswers_ComesBackLaterAndEndsNone()
    {
        string keyring = new('k', 1 << 20);
        await _anna.ApplyAsync(_anna.Next() with { Keyring = ObjectHash.Of(keyring) }, keyring);
        List<AsyncServerStreamingCall<OpenResponse>> slow = [];
        for (int i = 0; i < 3; i++)
        {
            slow.Add(_vault.ClientWith(LoginOf($"slow phone {i}")).Open(new OpenRequest { VaultId = Person.Vault.Value }));
            Assert.True(await slow[i].ResponseStream.MoveNext(CancellationToken.None));
        }

        Assert.Equal("OVERLOADED", await Device.RefusalOf(() => _anna.OpenAsync()));
        while (await slow[0].ResponseStream.MoveNext(CancellationToken.None)) { }
        Assert.NotEmpty(await _anna.OpenAsync());

        // The other two have stopped, and so does this one.
        slow.Add(_vault.ClientWith(LoginOf("slow phone 3")).Open(new OpenRequest { VaultId = Person.Vault.Value }));
        Assert.True(await slow[3].ResponseStream.MoveNext(CancellationToken.None));
        Assert.Equal("OVERLOADED", await Device.RefusalOf(() => _anna.OpenAsync()));
        _stillClock.Advance(WatchedAnswer<OpenResponse>.Patience);
        Assert.NotEmpty(await _anna.OpenAsync());
        slow.ForEach(call => call.Dispose());
    }

    /// <summary>Two of them together can make more long reads than the database has readers.</summary>
    [Fact]
    public async Task LongReads_OfSomeCallers_LetOthersRead()
    {
        VaultStore store = _vault.Runtime.Store;
        using var reads = new LongReadLimit(store);
        using var end = new ManualResetEventSlim();
        int running = 0;
        List<Task> held = [.. Hold("eve"), .. Hold("mallory")];
        try
        {
            await Eventually.HoldsAsync(() => Volatile.Read(ref running) >= 4);
            Assert.True(await ReadAsync("ben"));

            held.AddRange(Hold("trudy"));
            await Eventually.HoldsAsync(() => Volatile.Read(ref running) >= 6);
            Assert.True(await store.Database.ReadAsync(_ => true, CancellationToken.None).WaitAsync(Patience.Limit));
        }
        finally
        {
            end.Set();
            await Task.WhenAll(held);
        }

        Task<bool> ReadAsync(string subject) =>
            reads.ReadAsync(new Caller("issuer", subject), _ => true, CancellationToken.None).WaitAsync(Patience.Limit);

        IEnumerable<Task> Hold(string subject) =>
            Enumerable.Range(0, 7).Select(_ => HoldAsync(reads, new Caller("issuer", subject), Block));

        void Block()
        {
            Interlocked.Increment(ref running);
            end.Wait();
        }
    }

    [Fact]
    public async Task Places_WhenNoneIsLeft_AreTakenFromWhoeverHoldsMost()
    {
        var calls = new WaitingCalls(all: 4, each: 3, new Server.Limits.CallLimits());
        Task<bool> single = HoldAsync("bank");
        Task<bool>[] many = [HoldAsync("eve"), HoldAsync("eve"), HoldAsync("eve")];
        Task<bool> anna = HoldAsync("anna");
        await Assert.ThrowsAsync<RefusedException>(() => many[0]);
        Task<bool> ben = HoldAsync("ben");
        await Assert.ThrowsAsync<RefusedException>(() => many[1]);

        // Now each holds one.
        await Assert.ThrowsAsync<RefusedException>(() => HoldAsync("carl"));
        Assert.DoesNotContain([single, many[2], anna, ben], call => call.IsCompleted);

        async Task<bool> HoldAsync(string subject)
        {
            using var scope = new CallScope(subject, CancellationToken.None) { Caller = new Caller("issuer", subject) };
            return await calls.RunAsync(
                scope,
                async end =>
                {
                    await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, end);
                    return true;
                },
                CancellationToken.None
            );
        }
    }

    /// <summary>An access token of Anna's.</summary>
    private string LoginOf(string device) =>
        _folder.Issuer.TokenFor(Person.Vault.Value, "anna", claims => (claims["scope"], claims["jti"]) = ("vault", device));

    /// <summary>Does something while two long reads use all of Anna's readers.</summary>
    /// <param name="work">Gets what ends these reads. They also end after it.</param>
    private async Task WhileReadsLastAsync(Func<Action, Task> work)
    {
        LongReadLimit reads = _vault.Services.GetRequiredService<LongReadLimit>();
        var anna = new Caller(_anna.Person.Account.Issuer, "anna");
        using var end = new ManualResetEventSlim();
        int running = 0;
        Task[] held = [.. Enumerable.Range(0, 2).Select(_ => HoldAsync(reads, anna, Block))];
        try
        {
            await Eventually.HoldsAsync(() => Volatile.Read(ref running) == 2);
            await work(end.Set);
        }
        finally
        {
            end.Set();
            await Task.WhenAll(held);
        }

        void Block()
        {
            Interlocked.Increment(ref running);
            end.Wait();
        }
    }

    /// <summary>Makes a long read. It blocks its thread, so it gets its own.</summary>
    private static async Task HoldAsync(LongReadLimit reads, Caller caller, Action block) =>
        await Task
            .Factory.StartNew(
                () =>
                    reads.ReadAsync(
                        caller,
                        _ =>
                        {
                            block();
                            return true;
                        },
                        CancellationToken.None
                    ),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            )
            .Unwrap();

    /// <summary>Begins uploads and sends nothing more. Waits until some have lost their places.</summary>
    private async Task BeginUploadsAsync(string token, int count, int ended)
    {
        Protocol.Wire.Vault.VaultClient client = _vault.ClientWith(token);
        List<Task> calls = [];
        for (int i = 0; i < count; i++)
        {
            AsyncClientStreamingCall<UploadRequest, UploadResponse> call = client.Upload();
            calls.Add(call.ResponseAsync);
            try
            {
                await call.RequestStream.WriteAsync(Device.StartOf(Encoding.UTF8.GetBytes($"content {i}")));
            }
            catch (Exception failure) when (Device.IsEndDuringWrite(failure))
            {
                // A call takes its place before its first message, so it can lose the place before this write ends.
            }
        }

        await WaitForEndsAsync(calls, ended);
    }

    private static async Task WaitForEndsAsync(List<Task> calls, int ended)
    {
        for (; ended > 0; ended--)
        {
            calls.Remove(await Task.WhenAny(calls));
        }
    }
}
