using System.Collections.Immutable;

namespace Custodian.Client.Tests;

/// <summary>A set of scripted nodes with its clients. Disposal fails if a client logged a warning that the test did not expect.</summary>
internal sealed class ScriptedSet : IAsyncDisposable
{
    private readonly List<CustodianClient> _clients = [];
    private readonly TestLog _logs = new();
    private ImmutableArray<ScriptedNode> _nodes = [];

    private ScriptedSet(int threshold) => Threshold = threshold;

    internal static SetId Id { get; } = SetId.Parse("test-set");

    /// <summary>The private key that most tests enrol.</summary>
    internal static byte[] Key { get; } = Draws.Bytes("private key", 64);

    internal int Threshold { get; }

    internal IReadOnlyList<ScriptedNode> Nodes => _nodes;

    internal TestLog Logs => _logs;

    /// <summary>Parts of the warnings that the test expects.</summary>
    internal List<string> ExpectedWarnings { get; } = [];

    internal string Subject { get; set; } = "user-1";

    internal AccountId Account => AccountId.Derive(Id, TestTokens.Issuer, Subject);

    internal ScriptedNode this[int node] => Nodes[node];

    internal static async Task<ScriptedSet> StartAsync(int nodes = 5, int threshold = 3)
    {
        ScriptedSet set = new(threshold);
        set._nodes = [.. await Task.WhenAll(Enumerable.Range(1, nodes).Select(i => ScriptedNode.StartAsync($"node-{i}", Id)))];
        return set;
    }

    /// <summary>A set that keeps the <see cref="Key"/> under this secret.</summary>
    internal static async Task<ScriptedSet> EnrolledAsync(string secret = "secret", int nodes = 5, int threshold = 3)
    {
        ScriptedSet set = await StartAsync(nodes, threshold);
        (await set.EnrolAsync(Key, secret)).Dispose();
        return set;
    }

    /// <summary>The set in the form that a client loads.</summary>
    internal CustodianSet Custodians(params int[] retired) =>
        CustodianSet.Create(
            Id,
            Threshold,
            Nodes.Select(
                (n, i) =>
                    new CustodianNode
                    {
                        Id = n.Id,
                        Region = $"region-{i}",
                        Operator = $"operator-{i}",
                        Address = n.Address,
                        Retired = retired.Contains(i),
                        Pins = [TestCertificate.Pin(n.Certificate)],
                    }
            )
        );

    /// <summary>A client on a new device.</summary>
    internal CustodianClient NewClient(Action<CustodianClientOptions>? configure = null, CustodianSet? custodians = null)
    {
        string subject = Subject;
        CustodianClientOptions options = new()
        {
            Token = (node, _) => ValueTask.FromResult(TestTokens.For(node.Value, subject)),
            Stretching = new StretchingCost(19456, 1, 1),
            AllowWeakSecret = true,
            LoggerFactory = _logs,
        };
        options.BePatient();
        configure?.Invoke(options);
        CustodianClient client = new(custodians ?? Custodians(), options);
        _clients.Add(client);
        return client;
    }

    /// <summary>Gives the nodes an enrolment by another device, as a <see cref="StartingPoint"/>. Returns the owner key.</summary>
    internal async Task<SecretBytes> EnrolAsync(byte[] key, string secret) =>
        new(await StartingPoint.ReachAsync(this, $"enrol {Convert.ToHexString(key)} with {secret}", async set =>
            {
                using EnrollResult enrolled = await set.NewClient().EnrollAsync(key, secret, new EnrollOptions { Label = "test key" });
                byte[] ownerKey = new byte[enrolled.OwnerKey.Length];
                enrolled.OwnerKey.CopyTo(ownerKey);
                return ownerKey;
            }));

    /// <summary>The secret recovers the <see cref="Key"/>, by default on a new device. Waits for the settlement.</summary>
    internal async Task AssertRecoversAsync(string secret, CustodianClient? device = null)
    {
        using RecoverResult recovered = await (device ?? NewClient()).RecoverAsync(secret);
        await recovered.Settlement;
        Assert.True(recovered.PrivateKey.FixedTimeEquals(Key));
    }

    /// <summary>Makes all nodes refuse calls of these methods.</summary>
    internal void Refuse(Exception refusal, params string[] methods)
    {
        foreach (ScriptedNode node in Nodes)
        {
            node.Script.Refuse(refusal, methods);
        }
    }

    /// <summary>Makes all nodes answer again.</summary>
    internal void Heal()
    {
        foreach (ScriptedNode node in Nodes)
        {
            node.Script.Before = (_, _) => Task.CompletedTask;
        }
    }

    /// <summary>Lets so much time pass that the nodes no longer protect their PENDING records.</summary>
    internal void OutwaitPending()
    {
        foreach (ScriptedNode node in Nodes)
        {
            node.Store.LetTimePass(Limits.PendingProtection + TimeSpan.FromSeconds(1));
        }
    }

    /// <summary>The user's records at a node.</summary>
    internal Account At(int node) => Nodes[node].Store.Read(Account);

    public async ValueTask DisposeAsync()
    {
        foreach (CustodianClient client in _clients)
        {
            await client.DisposeAsync();
        }

        foreach (ScriptedNode node in Nodes)
        {
            await node.DisposeAsync();
        }

        string[] unexpected = [.. _logs.TakeWarnings().Where(w => !ExpectedWarnings.Any(w.Contains))];
        if (unexpected.Length > 0)
        {
            AfterTheTestAttribute.Fail("unexpected warnings: " + string.Join("; ", unexpected));
        }
    }
}
