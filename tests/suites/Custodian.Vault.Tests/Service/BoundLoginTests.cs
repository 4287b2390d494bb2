using Custodian.Protocol.Wire;
using Custodian.Vault.Protocol.Wire;
using Grpc.Core;
using Status = Custodian.Protocol.Wire.Status;

namespace Custodian.Vault.Tests.Service;

/// <summary>Tests bound logins at a vault, over the wire.</summary>
public sealed class BoundLoginTests : IAsyncLifetime
{
    /// <summary>The refusal of a Reset whose token is taken: the user has no account.</summary>
    private const string LetIn = "RECORD_NOT_FOUND";

    private readonly VaultFolder _folder = new();
    private readonly LoginKey _key = LoginKey.Create([1, .. Draws.Bytes("login/key", 31)], Draws.Bytes("login/salt", 32));
    private readonly long _now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
    private ServedVault _vault = null!;

    public async ValueTask InitializeAsync() => _vault = await ServedVault.StartAsync(_folder, null, "issuers:0:client_ids=custodian");

    public async ValueTask DisposeAsync()
    {
        await _vault.DisposeAsync();
        _key.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Call_BoundLogin_CountsForTwelveHoursAndForAVaultAlone()
    {
        Assert.Equal(LetIn, (await RefusalAsync(Claims(ageInHours: 11))).Reason);

        ErrorInfo ended = await RefusalAsync(Claims(ageInHours: 13));
        ErrorInfo ofNode = await RefusalAsync(Claims() with { Scope = LoginToken.NodeScope });

        Assert.Equal(("TOKEN_REJECTED", "login"), (ended.Reason, ended.Metadata["field"]));
        Assert.DoesNotContain("server_time", ended.Metadata.Keys);
        Assert.Equal("SCOPE_MISSING", ofNode.Reason);
    }

    [Fact]
    public async Task Call_DevicesClockIsADayAhead_IsToldTheVaultsTime()
    {
        ErrorInfo refusal = await RefusalAsync(Claims() with { Issued = _now + 86400, Expires = _now + 87000 });

        long told = long.Parse(refusal.Metadata["server_time"], System.Globalization.CultureInfo.InvariantCulture);
        Assert.Equal(("TOKEN_REJECTED", "iat"), (refusal.Reason, refusal.Metadata["field"]));
        Assert.InRange(told, _now, TimeProvider.System.GetUtcNow().ToUnixTimeSeconds());
    }

    [Fact]
    public async Task Call_IdTokenNearItsLimit_FitsIntoTheHeaders()
    {
        LoginClaims claims = Claims(groups: new string('g', 11_800));

        Assert.InRange(claims.IdToken.Length, 15_900, LoginToken.LongestIdToken);
        Assert.Equal(LetIn, (await RefusalAsync(claims)).Reason);
    }

    private LoginClaims Claims(int ageInHours = 0, string groups = "")
    {
        string idToken = _folder.Issuer.TokenFor("custodian", "anna", id =>
            (id["nonce"], id["iat"], id["groups"]) = (_key.Nonce, _now - (ageInHours * 3600), groups)
        );
        return new LoginClaims(_folder.Issuer.Name, "sub", "anna", Person.Vault.Value, LoginToken.VaultScope, _now, _now + 600, idToken);
    }

    private async Task<ErrorInfo> RefusalAsync(LoginClaims claims)
    {
        RpcException refusal = await Assert.ThrowsAsync<RpcException>(async () =>
            await _vault.ClientWith(_key.Sign(claims)).ResetAsync(new ResetRequest { VaultId = Person.Vault.Value })
        );
        return Status.Parser.ParseFrom(refusal.Trailers.GetValueBytes("grpc-status-details-bin")).Details[0].Unpack<ErrorInfo>();
    }
}
