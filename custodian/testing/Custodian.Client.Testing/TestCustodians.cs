using System.Collections.Immutable;
using Custodian.Vault;

namespace Custodian.Client.Testing;

/// <summary>
/// A set of custodians inside your test process. The nodes run the rules of real ones, and speak gRPC over TLS on loopback.
/// They keep everything in memory, and their keys are in no HSM: never use them for a real key.
/// </summary>
/// <example>
/// <code>
/// await using TestCustodians custodians = await TestCustodians.StartAsync();
/// await using CustodianAccount account = custodians.NewAccount("anna");
/// await using UnlockedAccount created = await account.CreateAsync("four words make sense");
/// await custodians.Nodes[0].StopAsync();
/// await using UnlockedAccount unlocked = await account.UnlockAsync("four words make sense");
/// </code>
/// </example>
public sealed class TestCustodians : IAsyncDisposable
{
    private TestCustodians(SetId id, ImmutableArray<TestNode> nodes, int threshold)
    {
        Nodes = nodes;
        Set = CustodianSet.Create(id, threshold, nodes.Select((node, i) => node.Entry(i)));
    }

    /// <summary>The set, as a client is given it.</summary>
    public CustodianSet Set { get; }

    /// <summary>The nodes, in the order of the set.</summary>
    public IReadOnlyList<TestNode> Nodes { get; }

    /// <summary>Starts the nodes.</summary>
    /// <param name="nodes">How many; 2 to 16.</param>
    /// <param name="threshold">How many of them a recovery needs: more than half.</param>
    /// <exception cref="CustodianSetException">The numbers make no valid set.</exception>
    /// <exception cref="InvalidOperationException">This machine cannot serve TLS. The message says why.</exception>
    public static Task<TestCustodians> StartAsync(int nodes = 5, int threshold = 3) =>
        StartSetAsync(SetId.Parse("test-set"), "node", nodes, threshold);

    /// <summary>Starts a service's own nodes, 2 of 3, for <see cref="NewAccount"/>.</summary>
    public static Task<TestCustodians> StartServiceAsync() => StartSetAsync(SetId.Parse("test-service"), "service", 3, 2);

    private static async Task<TestCustodians> StartSetAsync(SetId id, string name, int nodes, int threshold)
    {
        async Task<ScriptedNode> StartNodeAsync(int number) =>
            await ScriptedNode
                .StartAsync($"{name}-{number}", id, await TestServer.NewCertificateAsync().ConfigureAwait(false))
                .ConfigureAwait(false);

        ScriptedNode[] started = await Task.WhenAll(Enumerable.Range(1, nodes).Select(StartNodeAsync)).ConfigureAwait(false);
        try
        {
            return new TestCustodians(id, [.. started.Select(node => new TestNode(node))], threshold);
        }
        catch (CustodianSetException)
        {
            await StopAsync(started).ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Windows keeps a certificate's key in a file until the certificate is disposed.</summary>
    private static Task StopAsync(IEnumerable<ScriptedNode> nodes) =>
        Task.WhenAll(
            nodes.Select(async node =>
            {
                await node.DisposeAsync().ConfigureAwait(false);
                node.Certificate.Dispose();
            })
        );

    /// <summary>
    /// Makes every node refuse further attempts after a wrong secret, and name this delay. Default: no delay. The delay does not run down,
    /// so that no test has to wait: set <see cref="TimeSpan.Zero"/> to end it.
    /// </summary>
    public void DelayAfterWrongSecret(TimeSpan delay)
    {
        foreach (TestNode node in Nodes)
        {
            node.Scripted.Flows.Attempts = new()
            {
                FreeAttempts = 1,
                FirstDelay = delay,
                LongestDelay = delay,
            };
        }
    }

    /// <summary>
    /// Lets time pass for the recovery sheets at every node, so that no test has to wait for one. The clock for tokens stays the system's.
    /// A node that is stopped during the last day of a wait opens the sheet a day after its start, as a real one does.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The time is negative.</exception>
    public void LetTimePass(TimeSpan time)
    {
        foreach (TestNode node in Nodes)
        {
            node.LetTimePass(time);
        }
    }

    /// <summary>
    /// Options for a client of one user: with tokens for the nodes, and a secret that is stretched quickly. The client waits up to 3
    /// minutes for a slow node, so that a busy machine changes no result. It does not wait for a stopped node, or for the end of an outage.
    /// </summary>
    /// <param name="user">The user; each has an account of their own.</param>
    public static CustodianClientOptions OptionsFor(string user) =>
        new()
        {
            Token = (node, _) => ValueTask.FromResult(TestTokens.For(node.Value, user)),
            Stretching = new StretchingCost(Limits.MinMemoryKib, 1, 1),
            RetryDelay = TimeSpan.FromMilliseconds(10),
            ConnectTimeout = TestServer.TimeLimit,
            AttemptTimeout = TestServer.TimeLimit,
            SlowNodeGrace = TestServer.TimeLimit,
            Patience = TestServer.TimeLimit,
            OutageTimeout = TimeSpan.Zero,
        };

    /// <summary>The account of one user on a device that has nothing yet. Dispose it.</summary>
    /// <param name="user">The user; each has an account of their own.</param>
    /// <param name="vault">The vault; null for an app that only keeps a key.</param>
    /// <param name="service">The nodes of <see cref="StartServiceAsync"/>; null for an app without that level.</param>
    /// <param name="options">Null for the defaults.</param>
    public CustodianAccount NewAccount(string user, TestVault? vault = null, TestCustodians? service = null, AccountOptions? options = null)
    {
        UserServers servers = new()
        {
            Custodians = NewClient(user),
            Service = service is null ? null : new(service.Set, OptionsFor(user)),
            Vault = vault?.OptionsFor(user),
        };
        return new(servers, options) { OwnsClients = true };
    }

    /// <summary>A client of one user on a device that has nothing yet. Dispose it.</summary>
    /// <param name="user">The user; each has an account of their own.</param>
    public CustodianClient NewClient(string user = "user-1") => new(Set, OptionsFor(user));

    /// <summary>A client of somebody who has a recovery sheet. Dispose it.</summary>
    /// <param name="code">The sheet's code.</param>
    /// <param name="user">The user as whom they are logged in; null for none.</param>
    public SheetHolder NewHolder(SheetCode code, string? user = null)
    {
        CustodianClientOptions options = OptionsFor(user ?? "");
        options.Token = user is null ? null : options.Token;
        return new SheetHolder(Set, code, options);
    }

    /// <summary>Stops the nodes and forgets what they stored.</summary>
    public async ValueTask DisposeAsync() => await StopAsync(Nodes.Select(node => node.Scripted)).ConfigureAwait(false);

    /// <summary>A client that may make records under the public secret, as the web app does at a service.</summary>
    internal CustodianClient NewClientOfService(string user) => new ServiceCustody(Set, OptionsFor(user)).Client;
}
