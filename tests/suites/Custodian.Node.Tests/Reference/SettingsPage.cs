namespace Custodian.Node.Tests.Reference;

/// <summary>Makes docs/reference/settings.md from the servers' readers of settings, and from their comments.</summary>
internal static class SettingsPage
{
    /// <summary>
    /// A line with <c>@</c> becomes the entries of the settings that begin with its words. A setting goes to the longest word that fits.
    /// Links begin at the repository's root.
    /// </summary>
    private const string Layout = """
        It lists each setting of a node and of a vault. [Settings](docs/operators/settings.md) shows how to set them.

        `tls:key` stands for `"tls": { "key": … }` in the configuration file, and `N` for a position in a list, from 0. A name that ends
        in `_s` is in seconds, and one with `_ms` in milliseconds. A required setting of an optional feature is needed only if you use that
        feature.

        ## Every server

        @ listen data deployment web: database:queue backup: metrics: otlp:

        ## Issuers

        Each entry of `issuers` is an [identity provider](docs/operators/identity-providers.md) whose tokens the server accepts. A server
        needs at least one, here or in `servers.json`. With `client_ids`, it takes
        [bound logins](docs/operators/identity-providers.md#rules-for-the-bound-login). Set `continues` only for
        [a login that moves](docs/operators/moving-the-login.md).

        @ issuers:N:issuer issuers:N:client_ids issuers:N:login issuers:N:subject issuers:N:continues issuers:N:jwks issuers:N:ca_file

        ### Access tokens

        These say whether the provider's [access tokens](docs/operators/appendix/access-tokens.md) count, and what they look like.

        @ issuers:N:access_tokens issuers:

        ## TLS

        A server needs either `tls:certificate` and `tls:key`, or `tls:pfx`. A renewed certificate needs no restart.

        @ tls:

        The default allows TLS 1.2, because .NET has no TLS 1.3 on Windows 10 and on Apple's systems. Of TLS 1.2, a server takes only cipher
        suites with an ephemeral key exchange (ECDHE) and authenticated encryption. If both sides have TLS 1.3 and a hybrid post-quantum
        group, they use that group.

        ## PostgreSQL

        With any of these, the server keeps its database in PostgreSQL, and can have [several replicas](docs/operators/replicas.md). It
        finds the primary, and always verifies its certificate and name. A Unix socket has no TLS.

        @ database:postgres:

        ## Node

        @ node_id sets attempts: sheets: database:max_pages

        A node never destroys a record because its attempts are used up. There is no setting for that.

        ## HSM

        A node uses a [PKCS#11 token](docs/operators/hsm.md), a [TPM](docs/operators/hsm.md#a-tpm) or
        [AWS KMS](docs/operators/appendix/aws-kms.md).

        @ hsm:kind hsm:module hsm:token hsm:serial hsm:tcti hsm:region hsm:endpoint hsm:pin_file hsm:

        `CUSTODIAN_PIN` is the weakest way to give the PIN. The node erases it after reading, but its text can stay in the node's memory,
        and so in a core dump.

        If a service manager filters system calls, the module's process needs `prctl`. The filter may refuse `sched_setscheduler` with an
        error, at some cost of speed. It must not kill the process for that call.

        ## Vault

        @ vault_id quota: log:key_file

        ## S3

        The replicas of a vault keep the contents in an S3 bucket. A vault has both S3 and PostgreSQL, or neither.

        @ contents:s3:

        ## Witnesses

        Nodes can [witness](docs/operators/audit-log.md#witnesses) the audit logs of one another, and of vaults. Without these settings and
        without `servers.json`, a node witnesses nobody, and a server has no witnesses. The list `witness:public` is optional.

        @ witness:set_files witness:keys witness:answers witness: log:public

        ## Notices

        A server sends [notices](docs/operators/notices.md) by mail, to webhooks, or both.

        @ notices:server_name notices:app_name notices:sets:

        ### Mail

        @ notices:mail:host notices:mail:

        ### Webhooks

        A node has one webhook for each set, and a vault has one.

        @ notices:sets:N:webhook: notices:webhook:

        ## Limits

        The server refuses a call over a limit at once, with OVERLOADED and a time to try again. That costs no attempt. The metric
        `custodian.overloads` names the limit. 0 switches off a rate, and each limit for an address, account or issuer.

        @ limits:connections limits:address_connections limits:calls limits:watches limits:address_ limits:issuer_ limits:trusted_proxies

        An IPv6 client counts by its /64 network. For requests of witnesses, which need no token, its /48 counts too: at most 100 of 1000 at
        once.

        **Behind a load balancer,** all clients have one address, unless the balancer
        [tells the server each client's address](docs/operators/appendix/containers.md#behind-a-load-balancer). If it cannot, set
        `limits:address_connections`, `limits:address_rate`, `limits:address_calls` and `limits:address_watches` to 0. Then a single client
        without a token can keep other nodes from witnessing with this one.

        **Health checks** do not count as calls, but they need a connection. At a limit on connections, the server closes new ones, and such
        a check fails. So let your load balancer keep its connection open, or use `Watch`.

        ### Limits for one user

        @ limits:account_rate limits:account_burst limits:account_

        **Writes** make the audit log longer for good: with 20 a minute, one user can add 32 MB a day. At a node, each attempt and each new
        record is a write. A recovery is one write, and a change of the secret is two. A vault counts changes, passkeys and readings
        together, and asks separately. Calls with the pass (the token) of a recovery sheet have a count of their own. A change counts once
        more for each MiB that the vault writes to its database.

        **A thief of a login** can use up the user's rate and burst, but each access token then still has a tenth of both for itself. One
        token gets at most nine tenths of `limits:account_calls` and of both limits at the HSM. A burst or limit below 10 has no such
        reserve.

        **On a busy server,** a token with k calls in progress may start another only while at least 10k call slots are free. A token
        without a call needs one free slot. With a small `limits:calls` or a large `limits:account_calls`, fewer free slots are enough, but
        at least 3k. So on an idle server, one token can have about a quarter of `limits:calls`. If a gateway makes all calls with one token
        and needs more, set `limits:account_calls` to 0.

        ### Accounts of businesses

        At a vault, each reading of a shared item is a write. With 20 writes a minute, a business can read three items of only six customers
        a minute, once its burst is used up. Name its account to give it higher limits, also for its waiting asks:

        ```json
        { "limits": { "accounts": [{ "issuer": "https://login.example", "subject": "bank" }] } }
        ```

        @ limits:accounts:

        Name only accounts whose owners you know: each reading adds two entries to the audit log. The limits for all calls, for an address,
        for an issuer and at a node's HSM still hold.

        A business's server logs in with a client id and a secret, and gets an access token. If its issuer has `client_ids`, set
        `issuers:N:access_tokens` to `true` at the vault. Put the `audience`, `resource` and `scope` that the provider needs into the
        business's [`vault.json`](docs/custody/scripts.md#the-vaults-file).

        A call `Received` that waits for new events does not count as in progress. Up to 4096 can wait, 32 of each usual account. A load
        balancer must let a call be silent for more than 30 s.

        ### Timeouts

        @ limits:call_wait_s limits:handshake_s limits:headers_s limits:keep_alive_s limits:ping limits:lowest_
        """;

    /// <summary>The names of all settings.</summary>
    internal static string[] NamesIn(AskedSettings[] readings) => [.. readings.SelectMany(reading => reading.Forms.Keys).Distinct()];

    internal static IEnumerable<string> Write(AskedSettings[] readings, SettingComment[] comments)
    {
        string[] lines = Layout.Split('\n');
        string[] starts = [.. lines.SelectMany(StartsOf)];
        ILookup<string, SettingEntry> entries = NamesIn(readings).ToLookup(StartOf, Entry);
        return lines
            .SelectMany(line => line.StartsWith('@') ? List([.. StartsOf(line).SelectMany(start => entries[start])]) : [line])
            .Select(line => line.Replace("](docs/", "](../", StringComparison.Ordinal))
            .Prepend(Markdown.Head("All settings", "node"));

        string StartOf(string name) =>
            starts.Where(start => name.StartsWith(start, StringComparison.Ordinal)).MaxBy(start => start.Length)
            ?? throw new InvalidOperationException($"{name} has no place in {nameof(SettingsPage)}.{nameof(Layout)}");

        SettingEntry Entry(string name) => new(name, comments.Single(comment => comment.IsOf(name)), readings);
    }

    /// <summary>If the whole list is for one server, the text above it says so.</summary>
    private static IEnumerable<string> List(SettingEntry[] entries) =>
        entries.Select(entry => entry.Write(namesServer: entries.Any(other => other.OnlyServer != entry.OnlyServer)));

    private static string[] StartsOf(string line) => line.StartsWith('@') ? line.Split(' ')[1..] : [];
}
