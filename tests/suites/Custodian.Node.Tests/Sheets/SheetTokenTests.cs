using System.Buffers.Text;
using System.Net;
using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Tokens;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using static Custodian.Node.Tests.Sheets.TestSheet;

namespace Custodian.Node.Tests.Sheets;

/// <summary>A sheet's token at a node (sheets.md section 4).</summary>
[Trait("Database", "Both")]
public sealed class SheetTokenTests(TestNode node) : IClassFixture<TestNode>
{
    private readonly TestUser _user = node.NewUser();

    private DateTimeOffset Now => node.Clock.GetUtcNow();

    [Fact]
    public async Task Token_AllowsOnlyDescribeClaimAndEvaluate()
    {
        TestSheet sheet = await Of(node, _user).DepositAsync();
        Marshaller<byte[]> bytes = Marshallers.Create(message => message, message => message);
        List<string> allowed = [];

        foreach (string name in Custody.Descriptor.Methods.Select(method => method.Name))
        {
            var method = new Method<byte[], byte[]>(MethodType.Unary, Custody.Descriptor.FullName, name, bytes, bytes);
            CallInvoker invoker = node.Channel.CreateCallInvoker();
            string result = await ResultAsync(
                invoker.AsyncUnaryCall(method, null, new CallOptions(sheet.Token), sheet.Request.ToByteArray())
            );
            allowed.AddRange(result == "SCOPE_MISSING typ" ? [] : [name]);
        }

        Assert.Equal(["Describe", "Evaluate", "Claim"], allowed);
        Assert.Equal("SCOPE_MISSING typ", await ResultAsync(_user.Node.ClaimAsync(sheet.Request, _user.Token)));
    }

    [Fact]
    public async Task Token_AllowsOnlyItsOwnRecordUnderItsOwnSet()
    {
        TestSheet former = await Of(node, _user).DepositAsync();
        await former.Delete();
        TestSheet sheet = await Of(node, _user, days: 1, generation: 2).DepositAsync();
        TestSheet beside = await Of(node, _user, number: 4).DepositAsync();
        await sheet.Claim();
        node.Clock.DateAhead += TimeSpan.FromDays(1);

        Assert.Equal("SCOPE_MISSING record_id", await ResultAsync(_user.Node.EvaluateAsync(sheet.Evaluation(), former.Token)));
        Assert.Equal("SCOPE_MISSING record_id", await ResultAsync(_user.Node.ClaimAsync(sheet.Request, former.Token)));
        Assert.Equal("SCOPE_MISSING set_id", await ResultAsync(_user.Node.EvaluateAsync(sheet.Evaluation(), beside.Token)));
        Assert.Equal("SCOPE_MISSING set_id", await ResultAsync(_user.Node.DescribeAsync(ClientRequests.Describe(), sheet.Token)));
        Assert.Equal("INVALID_REQUEST record_id", await ResultAsync(_user.Node.ClaimAsync(new() { SetId = sheet.Set }, sheet.Token)));
        Assert.Equal(RecordState.Active, (await sheet.DescribeAsync()).State);
    }

    [Fact]
    public async Task Token_OfAKnownKeyForAnotherNodeOrTime_NamesTheClaim_AndEndLoginsDoesNotEndAGoodOne()
    {
        TestSheet sheet = await Of(node, _user).DepositAsync();
        SigningKey key = sheet.Sheet.ClaimKey;
        string own = ClientRecord.Node.Value;
        await _user.EndLoginsAsync(Now.ToUnixTimeSeconds() + 1);

        Assert.Equal("OK", await ResultAsync(sheet.Describe(sheet.Token)));
        Assert.Equal("TOKEN_REJECTED aud", await ResultAsync(sheet.Describe(Bearer(KeyToken.Sign(key, "node-b.example", Now)))));
        Assert.Equal("TOKEN_REJECTED iat", await ResultAsync(sheet.Describe(Bearer(KeyToken.Sign(key, own, Now.AddHours(1))))));
        Refused old = await Refused.ByAsync(sheet.Describe(Bearer(KeyToken.Sign(key, own, Now.AddHours(-1)))));
        Assert.Equal(("exp", $"{Now.ToUnixTimeSeconds()}"), (old.Field, old.Info.Metadata["server_time"]));

        long now = Now.ToUnixTimeSeconds();
        string claims = Base64Url.EncodeToString(Encoding.ASCII.GetBytes($$"""{"aud":"{{own}}","iat":{{now}},"exp":{{now + 601}}}"""));
        string signed = $"{KeyToken.Sign(key, own, Now).Split('.')[0]}.{claims}";
        string tooLong = $"{signed}.{Base64Url.EncodeToString(key.Sign(Encoding.ASCII.GetBytes(signed)))}";
        Assert.Equal("TOKEN_REJECTED exp", await ResultAsync(sheet.Describe(Bearer(tooLong))));
    }

    [Fact]
    public async Task Tokens_OfStrangers_AreAllRefusedAlike()
    {
        TestSheet sheet = await Of(node, _user).DepositAsync();
        using var logins = new TokenAccess([], node.Clock);
        using SigningKey unknown = ClientRecord.NewKey();
        string own = ClientRecord.Node.Value;
        string[] good = KeyToken.Sign(sheet.Sheet.ClaimKey, own, Now).Split('.');
        string[] late = KeyToken.Sign(unknown, "node-b.example", Now.AddDays(-1)).Split('.');
        string[] tokens =
        [
            KeyToken.Sign(unknown, own, Now),
            string.Join('.', late),
            $"{good[0]}.{late[1]}.{late[2]}",
            KeyToken.Sign(sheet.Sheet.ClaimKey, own, Now, (ClientRecord.Issuer, _user.Subject)),
            .. Enumerable.Range(0, 3).SelectMany(part => WithMutants(good, part)),
        ];
        node.Access.Instead = logins.CheckAsync;
        try
        {
            foreach (string token in tokens)
            {
                Refused refused = await Refused.ByAsync(_user.Node.ClaimAsync(sheet.Request, Bearer(token)));

                Assert.Equal((StatusCode.Unauthenticated, "TOKEN_REJECTED"), (refused.Status, refused.Text));
                Assert.Equal(["request_id"], refused.Info.Metadata.Keys);
            }
        }
        finally
        {
            node.Access.Instead = null;
        }

        Assert.InRange(tokens.Count(token => KeyToken.Read(token, KeyToken.SheetType) is not null), 5, tokens.Length - 5);
        Assert.Equal(SheetState.Idle, (await sheet.DescribeAsync()).Sheet.State);
    }

    /// <summary>The test holds both readers, so every lookup waits.</summary>
    [Fact]
    public async Task Tokens_OfStrangers_WaitForOneConnection_AndOneAddressCannotFillTheQueue()
    {
        TestSheet sheet = await Of(node, _user).DepositAsync();
        Metadata madeUp = Of(node, _user).Token;
        using GrpcChannel first = node.ChannelFrom(IPAddress.Parse("127.0.0.2"));
        using GrpcChannel second = node.ChannelFrom(IPAddress.Parse("127.0.0.2"));
        using var free = new ManualResetEventSlim();
        using var held = new CountdownEvent(node.Store.Database.Options.Readers);
        Task[] readers =
        [
            .. Enumerable.Range(0, held.InitialCount).Select(_ => Task.Run(() => node.Store.Database.ReadAsync(Hold, default))),
        ];
        Assert.True(await Task.Run(() => held.Wait(Patience.Limit)));
        Task<string>[] flood =
        [
            .. Enumerable
                .Range(0, 129)
                .Select(i => ResultAsync(new Custody.CustodyClient(i % 2 == 0 ? first : second).ClaimAsync(sheet.Request, madeUp))),
        ];

        string soonest = await await Task.WhenAny(flood);
        Task<string> holder = ResultAsync(sheet.Claim());
        free.Set();

        Assert.Equal(("OVERLOADED", "OK"), (soonest, await holder));
        Assert.Equal(128, (await Task.WhenAll(flood)).Count(result => result == "TOKEN_REJECTED"));
        await Task.WhenAll(readers);

        bool Hold(Sql sql) => held.Signal() | free.Wait(Patience.Limit);
    }

    private static IEnumerable<string> WithMutants(string[] good, int part) =>
        Mutants
            .Of(Base64Url.DecodeFromChars(good[part]), Effort.Rounds(60, 5000), $"sheet token {part}", mostChanges: 2)
            .Select(bytes => Base64Url.EncodeToString(bytes))
            .Where(mutant => mutant != good[part])
            .Select(mutant => string.Join('.', good.Select((text, i) => i == part ? mutant : text)));
}
