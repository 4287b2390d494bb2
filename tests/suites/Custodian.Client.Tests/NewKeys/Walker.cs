using Custodian.Vault;

namespace Custodian.Client.Tests.NewKeys;

/// <summary>
/// Anna, with custodians, a service and a vault that has one item. A thief has her root and an older login, and has shared that item with
/// an accomplice. Each walk runs on a new device, and Anna answers its questions.
/// </summary>
internal sealed class Walker : IAsyncDisposable
{
    internal const string FormerSecret = "the former secret";
    internal const string NewSecret = "the new secret";

    private readonly Stack<IAsyncDisposable> _clients = [];
    private VaultClient _accomplice = null!;

    private Walker(TestCustodians custodians, TestCustodians service, TestVault vault, byte[] root) =>
        (Custodians, Service, Vault, Root) = (custodians, service, vault, root);

    internal TestCustodians Custodians { get; }

    internal TestCustodians Service { get; }

    internal TestVault Vault { get; }

    /// <summary>The stolen root.</summary>
    internal byte[] Root { get; }

    internal VaultClient Thief { get; private set; } = null!;

    /// <summary>The secret that Anna types if she is asked for the present one.</summary>
    internal string Secret { get; set; } = FormerSecret;

    internal bool SavesKeys { get; set; } = true;

    /// <summary>The questions so far.</summary>
    internal List<string> Asked { get; } = [];

    /// <summary>The former keys that she has saved.</summary>
    internal List<byte[]> Saved { get; } = [];

    /// <summary>The newest key file that she has saved.</summary>
    internal byte[]? File { get; private set; }

    internal LockOut? LockOut { get; private set; }

    /// <summary>The vault, with Anna's new login.</summary>
    internal VaultOptions Login =>
        Vault.OptionsFor("anna") with
        {
            Token = _ => ValueTask.FromResult(TestTokens.For("test-vault", "anna", issued: 2)),
            CreateAccount = false,
        };

    internal NewKeyQuestions Questions =>
        new()
        {
            Secret = (which, _) =>
            {
                Asked.Add($"{which} secret");
                return Task.FromResult(
                    (
                        which == WhichSecret.New ? NewSecret
                        : which == WhichSecret.Former ? FormerSecret
                        : Secret
                    ).AsMemory()
                );
            },
            SaveKey = async (key, cancellation) =>
            {
                Asked.Add($"{(key.IsRequired ? "require" : "offer")} {key.Which}");
                if (SavesKeys && key.Which != WhichKey.New)
                {
                    Saved.Add((await key.ReadAsync(cancellation)).Span.ToArray());
                }

                return SavesKeys;
            },
            NewFile = (key, _) => Task.FromResult(new SecretBytes(File = key.Span.ToArray())),
            IsOwnWalk = (_, _) => Task.FromResult(Secret == NewSecret),
            GiveUpOthers = (_, _) => Task.FromResult(true),
        };

    /// <param name="root">Null for one that a client has made for the level.</param>
    internal static async Task<Walker> StartAsync(RootHolder level, byte[]? root = null)
    {
        using SecretBytes made = VaultRoots.Make(level);
        Walker anna = new(
            await TestCustodians.StartAsync(nodes: 3, threshold: 2),
            await TestCustodians.StartAsync(nodes: 2, threshold: 2),
            await TestVault.StartAsync(),
            root ?? made.Span.ToArray()
        );
        UserServers first = anna.NewDevice();
        using EnrollResult? enrolled =
            level == RootHolder.Custodians ? await first.Custodians!.EnrollAsync(anna.Root, FormerSecret)
            : level == RootHolder.Service ? await first.Service!.EnrollAsync(anna.Root)
            : null;
        anna.Thief = await VaultClient.OpenAsync(anna.Root, anna.Vault.OptionsFor("anna"));
        anna._accomplice = await VaultClient.OpenAsync(Draws.Bytes("accomplice", 32), anna.Vault.OptionsFor("accomplice"));
        VaultItem birth = await anna.Thief.PutAsync(new MemoryStream("1990-04-17"u8.ToArray()), new VaultCard("Born", "text/plain"));
        await anna._accomplice.AddContactAsync("Anna", anna.Thief.Invitation);
        VaultContact reader = await anna.Thief.AddContactAsync("My bank", anna._accomplice.Invitation);
        await anna.Thief.ShareAsync(birth.Id, reader, new VaultConsent("to check it", "My bank", "I agree"), anna.Thief.Now.AddDays(30));
        return anna;
    }

    /// <summary>A device with Anna's new login.</summary>
    internal UserServers NewDevice(bool hasVault = true)
    {
        CustodianClientOptions options = TestCustodians.OptionsFor("anna");
        options.Token = (node, _) => ValueTask.FromResult(TestTokens.For(node.Value, "anna", issued: 2));
        options.MaxRetries = 0;
        UserServers device = new()
        {
            Custodians = new CustodianClient(Custodians.Set, options),
            Service = new ServiceCustody(Service.Set, options),
            Vault = hasVault ? Login : null,
        };
        _clients.Push(device.Custodians);
        _clients.Push(device.Service);
        return device;
    }

    /// <summary>Walks on a new device, and returns the key.</summary>
    /// <param name="root">The root that the device has.</param>
    /// <param name="onStep">Runs before each step.</param>
    internal async Task<byte[]> WalkAsync(
        NewKeyGoal goal,
        RootHolder level,
        RootHolder? newLevel = null,
        byte[]? root = null,
        Action<NewKeyStep>? onStep = null,
        bool hasVault = true
    )
    {
        using SecretBytes? held = root is null ? null : new SecretBytes(root);
        NewKeyOptions options = new()
        {
            Goal = goal,
            Holder = level,
            NewHolder = newLevel,
            Root = held,
            Ask = Questions,
            OnLockOut = safe => LockOut = safe,
            OnStep = (at, steps) => onStep?.Invoke(steps[at]),
        };
        using NewKeyResult done = await NewDevice(hasVault).ReplaceKeyAsync(options);
        return done.Key.Span.ToArray();
    }

    /// <summary>Walks until the device dies before a step.</summary>
    internal Task BreakOffAsync(NewKeyStep before, NewKeyGoal goal, RootHolder level, RootHolder? newLevel = null) =>
        Assert.ThrowsAsync<TimeoutException>(() =>
            WalkAsync(goal, level, newLevel, level == RootHolder.Own ? Root : null, step =>
                _ = step == before ? throw new TimeoutException() : 0
            )
        );

    /// <summary>Whether the accomplice can read the item.</summary>
    internal async Task<bool> IsSharedAsync()
    {
        await _accomplice.RefreshAsync();
        try
        {
            await _accomplice.GetSharedAsync(Assert.Single(await _accomplice.SharedWithMeAsync()), Stream.Null);
            return true;
        }
        catch (VaultException ended) when (ended.Failure == VaultFailure.GrantEnded)
        {
            return false;
        }
    }

    internal async Task<bool> OpensAsync(byte[] root)
    {
        using SecretBytes key = new(root);
        return await NewDevice().OpensVaultAsync(key);
    }

    /// <summary>
    /// Only this key opens the vault, which has the item and new keys. Only this level keeps a record, and it has this key.
    /// </summary>
    internal async Task AssertOverAsync(byte[] key, RootHolder level)
    {
        using VaultClient vault = await VaultClient.OpenAsync(key, Login);
        using MemoryStream content = new();
        await vault.GetAsync(Assert.Single(vault.List()).Id, content);
        Assert.Equal("1990-04-17"u8.ToArray(), content.ToArray());
        Assert.False(vault.IsRootChanging || vault.HasFormerKeys || await IsSharedAsync() || await OpensAsync(Root));
        Assert.NotEqual(Thief.Invitation, vault.Invitation);

        UserServers device = NewDevice();
        Assert.All((await device.Custodians!.DescribeAsync()).AtNodes.Values, at =>
            Assert.Equal(level == RootHolder.Custodians ? 1 : 0, at.Length)
        );
        Assert.All((await device.Service!.DescribeAsync()).AtNodes.Values, at =>
            Assert.Equal(level == RootHolder.Service ? 1 : 0, at.Length)
        );
        using RecoverResult? kept =
            level == RootHolder.Custodians ? await device.Custodians.RecoverAsync(NewSecret)
            : level == RootHolder.Service ? await device.Service.RecoverAsync()
            : null;
        Assert.Equal(key, kept?.PrivateKey.Span.ToArray() ?? File);
    }

    public async ValueTask DisposeAsync()
    {
        Thief.Dispose();
        _accomplice.Dispose();
        foreach (IAsyncDisposable part in _clients.Concat([Custodians, Service, Vault]))
        {
            await part.DisposeAsync();
        }
    }
}
