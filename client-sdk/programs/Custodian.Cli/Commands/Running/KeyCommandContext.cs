using Custodian.Cli.Secrets;
using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Logins;
using Custodian.Cli.State.Setup;
using Custodian.Cli.State.Vaults;
using Custodian.Cli.Tokens;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Running;

/// <summary>
/// The client, the inputs and the outputs of a command while it talks to nodes. A vault's command has one to get its root.
/// </summary>
internal sealed class KeyCommandContext : IAsyncDisposable
{
    private readonly ClientInput _input;
    private readonly FreshStartChoice _key;

    private KeyCommandContext(Caller caller, ClientInput input, FreshStartChoice key)
    {
        (Caller, _input, _key) = (caller, input, key);
        Progress = new ProgressLines(caller.Reporter, caller.Environment.Time, input.Set.Nodes);
        Secrets = new SecretInput(caller.Environment, caller.PassesSecret, caller.Reporter.IsForPerson)
        {
            Renew = cancellation => input.Tokens.RenewAsync(key.Client, cancellation),
            AllowsWeak = caller.Has(Objections.AllowWeakSecret),
        };
    }

    /// <summary>The person or the script that runs the command.</summary>
    internal Caller Caller { get; }

    /// <summary>The command line.</summary>
    internal ParseResult Parsed => Caller.Parsed;

    /// <summary>Input, output and clock.</summary>
    internal CommandEnvironment Environment => Caller.Environment;

    /// <summary>How the command speaks.</summary>
    internal Reporter Reporter => Caller.Reporter;

    /// <summary>Where secrets come from.</summary>
    internal SecretInput Secrets { get; }

    /// <summary>The files that hold the set, the tokens and, with <c>--secret-stdin</c>, the secret.</summary>
    internal ImmutableArray<NamedFile> Inputs =>
        [
            .. _input.Files,
            .. Tokens.FilesOf(_input.Set.Nodes.Select(n => n.Id)),
            .. Environment.Redirected.Where(f => Secrets.IsStandardInput && f.Use == CommandEnvironment.InputName),
        ];

    /// <summary>The state folder. Null with <c>--set</c>: the command then keeps no owner key, and remembers no fresh start.</summary>
    internal CommandState? State => _key.State;

    /// <summary>Where the access tokens come from.</summary>
    internal TokenSource Tokens => _input.Tokens;

    /// <summary>The login that this device keeps; null if the tokens come from elsewhere.</summary>
    internal SavedLogin? Login => Tokens as SavedLogin;

    /// <summary>The client of the set.</summary>
    internal CustodianClient Client => _key.Client;

    /// <inheritdoc cref="FreshStartChoice.Number"/>
    internal int CopyNumber => _key.Number;

    /// <summary>The set.</summary>
    internal CustodianSet Set => Client.Custodians;

    /// <summary>Says each step of the operation.</summary>
    internal ProgressLines Progress { get; }

    /// <summary>How the roots of this device's vaults stand to the person's key. Only the custodians of its setup count for that.</summary>
    internal RootWatch Roots => State?.Roots(Environment) ?? new RootWatch(Environment, _input.AccountOfNamedSet);

    /// <summary>Whether the command is about the key that this device's commands mean by default.</summary>
    internal bool IsKeyInUse => State?.IsKeyInUse ?? (_input.AccountOfNamedSet is { } account && CopyNumber == (account.FreshStart ?? 0));

    /// <summary>The saved vault's last answer in this command; null if it has given none.</summary>
    internal VaultKeyrings? Keyrings { get; set; }

    /// <summary>
    /// False if the key is another app's: <c>--set</c> names other custodians than <c>custody setup</c> did. A device without a setup has
    /// no other custodians, so they count as its own unless its vault has a root of its own.
    /// </summary>
    internal bool UsesOwnCustodians =>
        State is not null
        || (SavedSetup.SetOf(Environment) is { } saved ? saved == _input.Set.Id : KnownVault.SetUp(Environment)?.HasOwnRoot != true);

    /// <summary>The vault that is set up on this device; null if there is none, or if the key is another app's.</summary>
    internal KnownVault? SavedVault => KnownVault.SetUp(Environment) is { } vault && UsesOwnCustodians ? vault : null;

    /// <summary>
    /// The vault to ask before a key is destroyed. On a device without one, it is the vault whose file lies beside that of <c>--set</c>,
    /// which <c>custody setup</c> would have taken.
    /// </summary>
    internal KnownVault? GuardedVault =>
        KnownVault.SetUp(Environment) is null && Parsed.GetValue<string>("--set") is { } set ? KnownVault.Beside(set) : SavedVault;

    /// <summary>The objection to storing a key or a sheet with a set that nobody has confirmed; null if it is confirmed.</summary>
    internal Objection? UnconfirmedSet =>
        _input.Setup is not { } setup || setup.IsConfirmed()
            ? null
            : Objections.UnconfirmedSet.About(
                setup.Unconfirmed() is [_, ..] nodes ? $"; these would get a part of your key: {NodeReport.WithOperators(nodes)}" : ""
            );

    /// <summary>
    /// Makes a client of the custodians, for the caller to dispose before the input. Renews the login if it is about to end.
    /// </summary>
    /// <param name="freshStart">The number of <c>--started-over</c>; null for the key that this device remembers.</param>
    /// <param name="adjust">Changes the client's options; null for no change.</param>
    internal static async Task<KeyCommandContext> OpenAsync(
        Caller caller,
        ClientInput input,
        int? freshStart,
        Action<CustodianClientOptions>? adjust,
        CancellationToken cancellation
    )
    {
        CustodianClientOptions options = input.NewOptions(caller.Environment, caller.Reporter);
        adjust?.Invoke(options);
        FreshStartChoice key = new(input, options, caller.Environment, freshStart);
        try
        {
            await input.Tokens.RenewAsync(key.Client, cancellation);
            return new KeyCommandContext(caller, input, key);
        }
        catch
        {
            key.Dispose();
            throw;
        }
    }

    /// <summary>The failure of the command, with a hint if another key may be meant.</summary>
    /// <param name="error">See <see cref="FreshStartHint.MayExplain"/>.</param>
    internal Task<CommandFailedException> ExplainAsync(Exception error, CancellationToken cancellation) =>
        _key.ExplainAsync(error, Secrets, cancellation);

    /// <inheritdoc cref="FreshStartChoice.DescribeOthersAsync"/>
    internal Task<Dictionary<int, AccountDescription>> DescribeOtherCopiesAsync(CancellationToken cancellation) =>
        _key.DescribeOthersAsync(cancellation);

    /// <inheritdoc cref="Caller.ObjectAsync"/>
    internal Task<bool> ObjectAsync(IEnumerable<Objection> found, CancellationToken cancellation)
    {
        Progress.Pause();
        return Caller.ObjectAsync(found, cancellation);
    }

    /// <inheritdoc cref="KeptKey.Is"/>
    internal Tristate Holds(RecordId record, SecretBytes key) =>
        StateFolder.Of(Environment) is { } folder ? key.WithBytes(new KeptKey(folder, record).Is) : Tristate.Unknown;

    /// <summary>Has this device remember which key a record holds, also with <c>--set</c>.</summary>
    internal void Remember(RecordId record, SecretBytes key)
    {
        if (StateFolder.Of(Environment) is { } folder && Holds(record, key) != Tristate.Yes)
        {
            new KeptKey(folder, record).Keep(State?.Account, key);
        }
    }

    /// <summary>Has this device remember a file with the key that it has just noted.</summary>
    internal void RememberFile(string path)
    {
        if (State is not null || IsKeyInUse)
        {
            SavedKeyFile.Offer(Environment, path);
        }
    }

    /// <summary>Makes a record in the place of the present one, and has this device remember which key it holds.</summary>
    /// <param name="replace">Makes the record.</param>
    internal async Task<EnrollResult> ReplaceAsync(SecretBytes key, SecretBytesReading.Reading<Task<EnrollResult>> replace)
    {
        State?.Keeper.NextKey = key;
        EnrollResult made = await key.WithBytes(replace);
        Remember(made.Record.Id, key);
        if (IsKeyInUse)
        {
            Roots.NoteKey(made.Record.Id, key, Keyrings);
            WarnOfVaults(made.Record.Id);
        }

        return made;
    }

    /// <summary>Has this device remember which key the custodians gave back, and compares the key in use with its vaults' roots.</summary>
    internal void Note(RecoverResult recovered)
    {
        Remember(recovered.Record.Id, recovered.PrivateKey);
        if (IsKeyInUse && !recovered.IsOlderRecord)
        {
            Roots.NoteKey(recovered.Record.Id, recovered.PrivateKey);
        }
    }

    /// <summary>The same, and warns of vaults that the key does not open.</summary>
    internal void NoteAndWarn(RecoverResult recovered)
    {
        Note(recovered);
        if (!recovered.IsOlderRecord)
        {
            WarnOfVaults(recovered.Record.Id);
        }
    }

    /// <summary>Warns of vaults that the key in this record does not open, or may not. Returns whether there are any.</summary>
    internal bool WarnOfVaults(RecordId record) =>
        IsKeyInUse
        && State is not { Account: null }
        && RootReport.Warn(Reporter, KnownVault.All(Environment), Roots.Comparisons, record.ToString());

    /// <summary>Ends the command if the login has ended, before a person types a secret in vain.</summary>
    /// <exception cref="LoginException">It has ended.</exception>
    internal Task RequireLoginAsync(CancellationToken cancellation) =>
        Login is null || Secrets.IsStandardInput ? Task.CompletedTask : Login.RequireAsync(Set.Participants[0].Id, cancellation);

    /// <summary>Warns if nobody has confirmed the set, and names its new nodes. Returns whether it did.</summary>
    internal bool WarnOfUnconfirmedSet()
    {
        if (UnconfirmedSet is not { } objection)
        {
            return false;
        }

        Reporter.Warn(objection.Message, objection.SafeWay);
        return true;
    }

    /// <summary>A command that stores a key or a sheet calls this first.</summary>
    /// <exception cref="CommandFailedException">Nobody has confirmed the set.</exception>
    internal Task AllowDepositAsync(CancellationToken cancellation) =>
        ObjectAsync(UnconfirmedSet is { } objection ? [objection] : [], cancellation);

    /// <summary>Warns that the command destroys no former record, if nobody has confirmed the set.</summary>
    internal void WarnOfKeptRecords(bool hasFormerRecords)
    {
        if (hasFormerRecords && _input.Setup?.IsConfirmed() == false)
        {
            Reporter.Warn(
                "former versions of your key stay, and their secrets still work, until the last change of your custodians is confirmed",
                $"{Objections.HowToConfirmSet}; then run custody check"
            );
        }
    }

    /// <summary>If no secret can be tried now, says so before one is asked for.</summary>
    internal void RefuseLocked(RecoverySession session)
    {
        TimeSpan? delay = session.Delay;
        if (delay is null && !session.Account.Attempts.All(a => a.IsExhausted))
        {
            throw AttemptFailures.NoAttemptAnswers(NodeReport.Lines(session.Nodes));
        }

        if (session.Account is { Attempts.IsEmpty: false } account && account.Attempts.All(a => a.IsUnavailable))
        {
            throw AttemptFailures.Unavailable(account);
        }

        if (delay != TimeSpan.Zero)
        {
            DateTimeOffset? until = Environment.Time.GetUtcNow() + delay;
            throw AttemptFailures.Locked(
                delay,
                until,
                session.AttemptsLeft,
                session.Account.Attempts,
                NodeReport.Lines(session.Nodes),
                StoredOwnerKey.ChangeCommand(State, session.Account.Attempts)
            );
        }
    }

    /// <summary>Checks that no file of the command is named for two uses. Call it first.</summary>
    /// <param name="written">The options that name files to be written.</param>
    /// <param name="read">The options that name files to be read, besides the set and the tokens.</param>
    /// <exception cref="CommandFailedException">One is.</exception>
    internal void RequireDistinctFiles(Option<string>[] written, params Option<string>[] read)
    {
        DistinctFiles.Require(Given(written), [.. Environment.Redirected, .. Inputs, .. Given(read)]);
        DistinctFiles.RequireOneMeaning(Given(read), Inputs);
    }

    /// <summary>Claims the place that an option names for an owner key; null if it names none.</summary>
    /// <exception cref="CommandFailedException">The place cannot be had.</exception>
    internal PrivateFile? ClaimForOwnerKey(Option<string> option, bool overwrite) =>
        Parsed.GetValue(option) is { } path ? PrivateFile.Claim(path, overwrite) : null;

    /// <summary>Ends a command that has made a new record: writes its owner key, drops the former ones, and reports.</summary>
    /// <param name="cause">Why it was made.</param>
    /// <param name="ownerKeyFile">The place that was claimed for the owner key; null for none.</param>
    /// <param name="freshStart">The number of its fresh start; null for the first key.</param>
    /// <param name="keptFile">The key's file, if the person named one for a change.</param>
    internal void Report(
        EnrollResult made,
        NewRecordCause cause,
        PrivateFile? ownerKeyFile,
        int? freshStart = null,
        string? keptFile = null
    )
    {
        string? path = OwnerKeyFile.WriteOrWarn(ownerKeyFile, made.OwnerKey, Reporter);
        State?.Keeper.Finish(made);
        string? forgotten = State?.Keeper.IsKept == true ? StoredOwnerKey.ChangeCommand(State.IsLoggedIn) : null;
        RecordReport.Enrolled(Reporter, made, cause, path, forgotten, freshStart, State?.IsLoggedIn == true, keptFile);
        WarnOfKeptRecords(!made.StillHoldingOld.IsEmpty);
    }

    public async ValueTask DisposeAsync()
    {
        await Progress.DisposeAsync();
        _key.Dispose();
    }

    private IEnumerable<NamedFile> Given(Option<string>[] options) =>
        from option in options
        let path = Parsed.GetValue(option)
        where path is not (null or KeyOutput.StandardOutput)
        select new NamedFile(option.Name, path);
}
