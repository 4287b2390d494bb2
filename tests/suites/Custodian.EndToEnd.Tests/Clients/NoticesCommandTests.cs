using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>Tests <c>custody notices</c> with real servers, and with the receiver of docs/apps/notices.md.</summary>
[Trait("Stage", "endtoend-rest")]
public sealed class NoticesCommandTests
{
    private const string Subject = "anna";
    private const string Anna = "anna@xn--bcher-kva.example";

    /// <summary>The first node has mail and a webhook, the second has neither, and the vault has mail. The mail server never answers.</summary>
    [ProgramFact("node")]
    public async Task Notices_AddedAndRemoved_AreKeptByTheServersThatSendMailAndReachTheApp()
    {
        using TcpListener mailServer = new(IPAddress.Loopback, 0);
        mailServer.Start();
        await using Realm realm = await Realm.CreateAsync(nodes: 2, threshold: 2);
        string app = Directory.CreateDirectory(realm.NewFile("app")).FullName;
        await using ChildProcess receiver = StartReceiver(realm, app);
        string url = $"https://127.0.0.1:{(await receiver.Output.UntilAsync(text => text.EndsWith('\n'))).Trim()["port ".Length..]}/";
        string[] mail =
        [
            "notices:mail:host=127.0.0.1",
            $"notices:mail:port={((IPEndPoint)mailServer.LocalEndpoint).Port}",
            "notices:mail:from=notices@acme.example",
        ];
        string[] webhook =
        [
            $"notices:sets:0:set={realm.SetId}",
            $"notices:sets:0:webhook:url={url}",
            $"notices:sets:0:webhook:secrets_file={app}/webhook-secret",
            $"notices:sets:0:webhook:ca_file={realm.CaFile}",
        ];
        realm.Expected.Add("a notice was not delivered");
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await Task.WhenAll(realm.Nodes[0].StartAsync([.. mail, .. webhook]), realm.Nodes[1].StartAsync(), vault.StartAsync(settings: mail));
        string[] servers = await OptionsAsync(realm, vault);

        // Without Unicode data, .NET encodes domains with other code.
        await NoticesAsync(
            new() { ["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] = "1", ["LC_ALL"] = "de_DE.UTF-8" },
            "add",
            "Anna <Anna@BÜCHER.example>",
            "old@example.com"
        );
        await NoticesAsync([], "remove", "old@example.com");
        JsonArray shown = JsonNode.Parse((await NoticesAsync([], "--json")).Output)!["servers"]!.AsArray();

        string[] both = [$"{Anna} de false", "old@example.com de true"];
        Assert.Equal(
            [(true, true), (false, false), (true, false)],
            shown.Select(server => ((bool)server!["mail"]!, (bool)server["webhook"]!))
        );
        Assert.Equal(
            [both, [], both],
            shown.Select(server =>
                server!["addresses"]!.AsArray().Select(kept => $"{kept!["address"]} {kept["language"]} {kept["removed"]}").ToArray()
            )
        );
        AccountId account = CustodianSet.Load(realm.SetFile).AccountOf(realm.Issuer.Name, Subject);
        await receiver.Output.UntilAsync(text => text.Contains($" addresses.changed {account}\n", StringComparison.Ordinal));
        Assert.Equal(HttpStatusCode.Unauthorized, await PostUnsignedAsync(realm, url));

        async Task<ProcessOutcome> NoticesAsync(Dictionary<string, string> environment, params string[] words) =>
            Expect.Success(
                await realm.CustodyWithAsync(
                    secret: null,
                    new Dictionary<string, string>(environment) { ["XDG_STATE_HOME"] = Path.Combine(realm.Folder, "state") },
                    ["notices", .. words, .. servers]
                )
            );
    }

    private static ChildProcess StartReceiver(Realm realm, string folder)
    {
        string secret = Path.Combine(folder, "webhook-secret");
        File.WriteAllText(secret, $"whsec_{Convert.ToBase64String(RandomNumberGenerator.GetBytes(32))}\n");
        File.SetUnixFileMode(secret, UnixFileMode.UserRead);
        realm.Surroundings.Authority.Issue(folder);
        return ChildProcess.Start(
            "env",
            ["-C", folder, "PORT=0", "HOST=127.0.0.1", "node", Repository.PathOf("tests/providers/webhook-receiver/receiver.mjs")]
        );
    }

    /// <summary>The options of <c>custody</c> for the vault and for all tokens.</summary>
    private static async Task<string[]> OptionsAsync(Realm realm, WitnessedVault vault)
    {
        (string tokens, string place) = (realm.WriteTokens(Subject), realm.NewFile("place.json"));
        await File.WriteAllTextAsync(
            tokens.Replace("{node_id}", WitnessedVault.Name, StringComparison.Ordinal),
            await vault.OptionsFor(Subject).Token(default)
        );
        await File.WriteAllTextAsync(
            place,
            new JsonObject
            {
                ["vault_id"] = WitnessedVault.Name,
                ["address"] = vault.Address,
                ["ca_file"] = realm.CaFile,
            }.ToJsonString()
        );
        return ["--vault", place, "--tokens", tokens];
    }

    private static async Task<HttpStatusCode> PostUnsignedAsync(Realm realm, string url)
    {
        using X509Certificate2 root = X509CertificateLoader.LoadCertificateFromFile(realm.CaFile);
        using SocketsHttpHandler handler = new() { UseProxy = false };
        handler.SslOptions.CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            CustomTrustStore = { root },
            RevocationMode = X509RevocationMode.NoCheck,
        };
        using HttpClient http = new(handler) { Timeout = Patience.Limit };
        using StringContent body = new("""{ "type": "key.locked", "data": {} }""");
        using HttpResponseMessage answer = await http.PostAsync(new Uri(url), body);
        return answer.StatusCode;
    }
}
