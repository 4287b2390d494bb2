using Custodian.Node.Keys;
using Custodian.Node.Verify;

namespace Custodian.Node.Commands;

/// <summary><c>custodian keys retire</c>: destroys a version of a key that nothing needs.</summary>
internal sealed class KeysRetireCommand(NodeConfiguration configuration, KeyPurpose purpose, uint version, bool acceptsFindings)
{
    private string Label => TokenKeys.LabelOf(purpose, version);

    /// <summary>KMS destroys no key at once.</summary>
    private bool IsDelayed => configuration.Hsm.Device is KmsDevice;

    private string Consequence =>
        purpose == KeyPurpose.Audit
            ? "old signatures still verify; a backup from before the newest audit key was made needs 'custodian keys adopt' before a node serves from it"
        : IsDelayed ? "backups made while data was under it no longer open"
        : "backups made while data was under it never open again, unless a backup of the token still has the key";

    internal static Command Build()
    {
        var common = new CommonOptions();
        Option<KeyPurpose> purpose = KeysCommand.PurposeOption();
        Option<uint> version = KeysCommand.VersionOption();
        var yes = new Option<bool>("--yes") { Description = "do not ask for confirmation" };
        Option<string?> clone = CloneChoice.OptionOfChange();
        var findings = new Option<bool>("--with-findings")
        {
            Description = "continue in spite of findings, unless they could hide a record that needs the key",
        };
        return common.Build(
            "retire",
            """
            Destroys a version of a key for good, if nothing needs it. Otherwise says what does. Verifies the whole database first.
            A backup of the database never opens again if it was made while data was under that seal or wrap key. To make old copies of deleted
            records useless, also delete the key from the token's own backups.
            The public half of an audit key stays in the database, so old signatures still verify. A backup that knows only that audit key opens, but
            needs 'custodian keys adopt' before a node serves from it. If other nodes witness this one's audit log, a majority of them must know the
            next audit key first.
            With replicas, every live one must use a newer key first.
            Exit status 1: something needs the key. 3: there is no such key. 5: the database has findings.
            """,
            [purpose, version, yes, findings, clone],
            (parsed, configuration, cancellation) =>
                new KeysRetireCommand(
                    configuration,
                    parsed.GetValue(purpose),
                    parsed.GetValue(version),
                    parsed.GetValue(findings)
                ).RunAsync(parsed.GetValue(clone), parsed.GetValue(yes), parsed.GetValue(common.Json), cancellation),
            sectionsWithFiles: ["hsm", "witness"]
        );
    }

    private async Task<int> RunAsync(string? cloneFile, bool isConfirmed, bool json, CancellationToken cancellation)
    {
        using var clone = CloneChoice.Ask(configuration.Hsm, cloneFile);
        using HsmPin pin = configuration.Hsm.ReadPin();
        if (!isConfirmed)
        {
            // The lock is not held while the operator thinks, so that a scheduled backup can run. Therefore all is checked again below.
            await CheckAsync(pin, mustVerify: false, cancellation);
            Terminal.Confirm(Label, $"this destroys {Label} {(IsDelayed ? "after 30 days" : "for good")}: {Consequence}");
        }

        await using KeyLock keyLock = await KeyLock.TakeAsync(configuration, cancellation);
        KeyList list = await CheckAsync(pin, mustVerify: purpose != KeyPurpose.Audit, cancellation);
        TokenKey key = list.Find(purpose, version)!.Key;
        keyLock.Confirm();
        await TokenKeys.RetireAsync(clone.AddTo(configuration.HsmOptions(pin, list.Authorised)), key, cancellation);
        string? nextClone = CloneChoice.FindNewest(configuration.Hsm);
        Terminal.Print(json, new { Label, CloneFile = nextClone }, text =>
        {
            text.WriteLine(
                IsDelayed
                    ? $"scheduled  AWS deletes {Label} in 30 days, and an administrator can bring it back until then; {Consequence}"
                    : $"destroyed  {Label}; {Consequence}"
            );
            CloneChoice.Advise(configuration.Hsm, text);
            if (nextClone is not null)
            {
                text.WriteLine(
                    "          then destroy all former clone files, which still have the key; import the new one at each other replica"
                );
            }
        });
        return ExitCode.Done;
    }

    /// <summary>Returns the list of the node's keys if the key can be destroyed.</summary>
    /// <exception cref="OperatorException">The key cannot be destroyed.</exception>
    private async Task<KeyList> CheckAsync(HsmPin pin, bool mustVerify, CancellationToken cancellation)
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation, pin: pin);
        await runtime.Store.Restore.RequireAcceptedAsync(cancellation);
        KeyReport report = mustVerify
            ? await KeyReport.ReadVerifiedAsync(
                configuration.Database,
                runtime.Store,
                runtime.Hsm,
                runtime.Configuration.CallTime,
                runtime.Store.Time,
                CheckFindings,
                cancellation
            )
            : await KeyReport.ReadAsync(runtime, cancellation);
        KeysCommand.RefuseWrapKeyInMemory(runtime, purpose);
        KeyList list = report.Status.List ?? throw new OperatorException(KeyStatus.NoList, ExitCode.NotFound);
        TokenKey? listed = list.Find(purpose, version)?.Key;
        if (listed is null || report.Status.Keys.Fit.Count(key => key == listed) != 1)
        {
            throw new OperatorException(
                report.Status.Keys.Of(purpose).Contains(version)
                    ? $"the token's {Label} is not the one key that the database lists, so nobody knows what is under it; nothing was changed"
                    : $"the token has no key {Label}; 'custodian keys list' prints the keys there are",
                ExitCode.NotFound
            );
        }

        List<string> obstacles = [.. KeyRetirement.Obstacles(report, purpose, version)];
        if (purpose == KeyPurpose.Audit && configuration.Deployment is { Content: null } unread)
        {
            obstacles.Add($"without {unread.Path}, nobody can tell whether the witnesses know the next audit key");
        }

        NodeId[] peers = [.. configuration.Witnesses.Peers.Select(peer => peer.Id!.Value)];
        if (
            purpose == KeyPurpose.Audit
            && KeyRetirement.PeersObstacle(
                await runtime.Store.Database.ReadAsync(WitnessTables.ReadAuditKeys, cancellation),
                peers,
                version
            )
                is { } unknown
        )
        {
            obstacles.Add(unknown);
        }

        return obstacles.Count == 0
            ? list
            : throw new OperatorException($"{Label} is still needed, and nothing was changed: {string.Join("; ", obstacles)}");
    }

    private void CheckFindings(VerificationReport findings)
    {
        VerificationText.Write(findings, Console.Error);
        if (!findings.AreCountsReliableFor(Label))
        {
            throw new OperatorException(
                $"the database has findings that may hide records under {Label}; nothing was changed",
                ExitCode.Findings
            );
        }

        if (!acceptsFindings)
        {
            throw new OperatorException(
                $"the database has findings, and nothing was changed; none of them hides a record under {Label}; to destroy it, add --with-findings",
                ExitCode.Findings
            );
        }
    }
}
