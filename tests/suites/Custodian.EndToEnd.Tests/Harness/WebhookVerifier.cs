using System.Net;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A receiver with npm's <c>standardwebhooks</c>, which knows one secret. Until it is started, its address refuses connections.</summary>
internal sealed class WebhookVerifier : IAsyncDisposable
{
    private readonly IPEndPoint _address = NodeProcess.FreeAddress();
    private readonly Realm _realm;
    private readonly string _folder;
    private ChildProcess? _process;

    internal WebhookVerifier(Realm realm)
    {
        (_realm, _folder) = (realm, Directory.CreateDirectory(realm.NewFile("webhook")).FullName);
        realm.Surroundings.Authority.Issue(_folder);
        MailServer.WriteSecret(Path.Combine(_folder, "webhook-secret"), Secret);
    }

    internal string Secret { get; } = "whsec_" + Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    /// <summary>The settings of a node that sends here, as <c>name=value</c>.</summary>
    internal string[] SettingsOfNode => [$"notices:sets:0:set={_realm.SetId}", .. Settings("notices:sets:0:webhook")];

    internal string[] SettingsOfVault => Settings("notices:webhook");

    internal async Task StartAsync()
    {
        string script = Path.Combine(Programs.Root, "tests/providers/webhook-receiver/receiver.mjs");
        _process = ChildProcess.Start("env", ["-C", _folder, $"HOST={_address.Address}", $"PORT={_address.Port}", "node", script]);
        await _process.Output.UntilAsync(said => said.Contains('\n'));
    }

    /// <summary>Waits until it has verified this many different notices of a type. Returns the id of each delivery.</summary>
    internal async Task<string[]> UntilAsync(string type, int count = 1) =>
        IdsOf(type, await _process!.Output.UntilAsync(said => IdsOf(type, said).Distinct().Count() >= count));

    public ValueTask DisposeAsync() => _process?.DisposeAsync() ?? ValueTask.CompletedTask;

    private static string[] IdsOf(string type, string said) =>
        [.. said.Split('\n')[1..^1].Select(line => line.Split(' ')).Where(words => words[1] == type).Select(words => words[0])];

    private string[] Settings(string section) =>
        [
            $"{section}:url=https://{_address}/notices",
            $"{section}:secrets_file={_folder}/webhook-secret",
            $"{section}:ca_file={_realm.CaFile}",
            $"{section}:wait_s={(int)Patience.Limit.TotalSeconds}",
        ];
}
