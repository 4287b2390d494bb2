using System.Collections.Immutable;
using Custodian.Protocol;

namespace Custodian.Client.Tests;

/// <summary>A set of scripted nodes with its clients. Disposal fails if a client logged a warning that the test did not expect.</summary>
internal sealed class ScriptedSet : IAsyncDisposable
{
    private readonly List<CustodianClient> _clients = [];
    private readonly TestLog _logs = new();
    private ImmutableArray<ScriptedNode> _nodes = [];

    private ScriptedSet(int threshold) => Threshold = threshold;

    internal static SetId Id { get; } = SetId.Parse("test-set");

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

    /// <summary>The user's records at a node.</summary>
    internal AccountAtNode At(int node) => Nodes[node].Rules.Account(Account);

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
