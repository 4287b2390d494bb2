using Custodian.Hsm.Kms;

namespace Custodian.Hsm.Tests.Kms;

/// <summary>An account in moto for one node. The AWS SDK of this process gets made-up credentials.</summary>
internal sealed class KmsAccount : IDisposable
{
    internal const string Node = "node-1.eu-west";

    private readonly HsmPin none = HsmPin.None();

    internal KmsAccount()
    {
        foreach (var (name, value) in Moto.Environment)
        {
            Environment.SetEnvironmentVariable(name, value.Length == 0 ? null : value);
        }
    }

    internal Moto Moto { get; } = new();

    internal List<TokenKey> Authorised { get; } = [];

    internal KmsOptions Options =>
        new()
        {
            Region = Moto.Region,
            Name = Node,
            Endpoint = Moto.Endpoint,
            Pin = none,
            Evaluation = EvaluationMode.Memory,
            Sessions = 4,
            Authorised = Authorised.Count == 0 ? null : [.. Authorised],
            AdmissionWait = Patience.Limit,
            TimeLimitMs = (int)Patience.Limit.TotalMilliseconds,
        };

    /// <summary>For commands that wait for KMS: their pauses end at once.</summary>
    internal KmsOptions Hurried => Options with { TimeProvider = new HurriedClock() };

    internal static string Alias(string key) => $"alias/custodian/node-1_eu-west/{key}";

    internal async Task CreateKeysAsync() =>
        Authorised.AddRange((await TokenKeys.CreateAsync(Options, CancellationToken.None)).Select(made => made.Key));

    internal async Task RotateAsync(KeyPurpose purpose) =>
        Authorised.Add((await TokenKeys.RotateAsync(Options, purpose, 0, CancellationToken.None)).Key);

    /// <summary>Sends an administrator's request about a key, such as <c>seal/1</c>.</summary>
    internal async Task ChangeAsync(string action, string key) =>
        await Moto.AdministerAsync(action, new { KeyId = await Moto.KeyIdAsync(Alias(key)), PendingWindowInDays = 7 });

    internal string[] TakeActions() => [.. Moto.TakeCalls().Select(call => call.Action)];

    internal Task<IsolatedHsm> OpenIsolatedAsync(Action<IsolationEvent>? observer = null, KmsOptions? options = null)
    {
        var host = new HostProgram(Path.ChangeExtension(typeof(KmsAccount).Assembly.Location, null), ["hsm-host"]);
        return IsolatedHsm.OpenAsync(options ?? Options, Isolation.TestHosts.Isolation(host, observer), CancellationToken.None);
    }

    public void Dispose()
    {
        Moto.Dispose();
        none.Dispose();
    }
}

/// <summary>A node's keys in moto, opened with four sessions. One test class shares them.</summary>
public class OpenKms : IAsyncLifetime
{
    internal KmsAccount Account { get; } = new();

    internal IHsm Hsm { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        await Account.CreateKeysAsync();
        Hsm = await OpenAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await Hsm.DisposeAsync();
        Account.Dispose();
    }

    private protected virtual async Task<IHsm> OpenAsync() => await LocalHsm.OpenAsync(Account.Options, CancellationToken.None);
}

/// <summary>The same in a separate process.</summary>
public sealed class OpenIsolatedKms : OpenKms
{
    private protected override async Task<IHsm> OpenAsync() => await Account.OpenIsolatedAsync();
}
