using Amazon.S3;
using Amazon.S3.Model;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Tests.Contents;

/// <summary>Which prefixes of a lifecycle rule reach a vault's objects.</summary>
public sealed class LifecycleFindingTests
{
    [Theory]
    [InlineData("", "", true)]
    [InlineData("", "a0", true)]
    [InlineData("", "0123456789abcdef0123456789abcdef", true)]
    [InlineData("", "0123456789abcdef0123456789abcdef0", false)]
    [InlineData("", "v", true)]
    [InlineData("", "vault-vault.example", true)]
    [InlineData("", "vault-logs/", false)]
    [InlineData("", "a0/", false)]
    [InlineData("", "logs", false)]
    [InlineData("acme/main/", "", true)]
    [InlineData("acme/main/", "ac", true)]
    [InlineData("acme/main/", "acme/main/", true)]
    [InlineData("acme/main/", "acme/main/f", true)]
    [InlineData("acme/main/", "acme/main/logs/", false)]
    [InlineData("acme/main/", "acme/main2", false)]
    [InlineData("acme/main/", "Acme/", false)]
    [InlineData("acme/main/", "f", false)]
    public void Of_ExpiryRuleWithAPrefix_IsAFindingIfAKeyOfTheVaultCanMatch(string ofVault, string ofRule, bool isFinding)
    {
        var rule = new LifecycleRule
        {
            Status = LifecycleRuleStatus.Enabled,
            Filter = new() { LifecycleFilterPredicate = new LifecyclePrefixPredicate { Prefix = ofRule } },
            Expiration = new() { Days = 30 },
        };

        Assert.Equal(isFinding, LifecycleFinding.Of(rule, ofVault) is { IsSure: true });
    }
}
