namespace Custodian.Client.Tests.Readme;

/// <summary>The example with real nodes in docs/apps/custody.md is compiled here. <see cref="ReadmeTests"/> compare the two.</summary>
internal static class TwentyLines
{
    internal static async Task RunAsync(ITokens tokens, byte[] privateKey, IScreen screen, CancellationToken cancellation)
    {
        // page: begin
        CustodianSet custodians = CustodianSet.Load("custodians.json");
        CustodianClientOptions options = new() { Token = (node, ct) => tokens.ForAsync(node, ct) };
        await using CustodianClient client = new(custodians, options);

        // On the first device.
        using EnrollResult enrolled = await client.EnrollAsync(privateKey, screen.NewSecret(), cancellation: cancellation);
        screen.KeepInDeviceKeyStore(enrolled.OwnerKey);

        // On a new device: connect while the user types, then one round trip from the secret to the key.
        using RecoverySession session = await client.PrepareRecoveryAsync(cancellation: cancellation);
        screen.Say($"{session.AttemptsLeft} attempts left");
        try
        {
            using RecoverResult recovered = await session.RecoverAsync(screen.Secret(), cancellation);
            screen.Use(recovered.PrivateKey);
            screen.Say($"{recovered.ForeignAttempts.Count} nodes saw attempts that were not yours");
        }
        catch (WrongSecretException wrong)
        {
            screen.Say($"wrong, {wrong.AttemptsLeft} attempts left");
        }

        // page: end
    }

    internal interface ITokens
    {
        ValueTask<string> ForAsync(Custodian.Protocol.NodeId node, CancellationToken cancellation);
    }

    internal interface IScreen
    {
        ReadOnlySpan<char> Secret();

        ReadOnlySpan<char> NewSecret();

        void Say(string text);

        void Use(SecretBytes key);

        void KeepInDeviceKeyStore(SecretBytes ownerKey);
    }
}
