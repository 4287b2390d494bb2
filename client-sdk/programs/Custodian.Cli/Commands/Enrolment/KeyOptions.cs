using System.CommandLine.Parsing;
using Custodian.Cli.Secrets;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// The command-line options for the key to store, and for its record, such as the label. <c>enroll</c>, <c>start-over</c>,
/// <c>change-secret</c> and <c>stolen</c> share them.
/// </summary>
internal sealed class KeyOptions
{
    /// <summary>The name for a key on standard input.</summary>
    internal const string StandardInput = "-";

    private readonly Option<string> _key = new("--key")
    {
        Description = "the private key, any file of up to about 63 KiB; - for standard input",
        HelpName = "FILE",
    };

    private readonly Option<string> _label = new("--label")
    {
        Description = "your name for the key, kept encrypted beside it",
        HelpName = "NAME",
    };

    private readonly Option<int?> _maxAttempts = new("--max-attempts") { HelpName = "N" };

    private readonly Option<bool> _allowMissing = new("--allow-missing")
    {
        Description = "accept that some custodians do not store the key, if at least one more stores it than a recovery needs",
    };

    private readonly Option<bool> _allowPublicKey = new(Objections.AllowPublicKey)
    {
        Description = "keep the file even if it looks like a public key, which opens nothing",
    };

    private readonly Option<bool> _allowWeakSecret = new(Objections.AllowWeakSecret)
    {
        Description = "take a new secret that is easy to guess or hard to type again",
    };

    private readonly bool _isFirst;

    /// <param name="isFirst">
    /// Whether the command makes a first enrolment. It then needs a key, and has no former record to take defaults from.
    /// </param>
    internal KeyOptions(bool isFirst)
    {
        _isFirst = isFirst;
        _maxAttempts.Description = $"how many wrong secrets in a row lock the key, 1 to 100; default {(isFirst ? "10" : "as before")}";
        _maxAttempts.CustomParser = OptionRules.Number(1, 100, "--max-attempts must be 1 to 100");
    }

    /// <param name="mayLackKey">Tells whether a first enrolment may run without a key file; null if the file is always required.</param>
    internal void AddTo(Command command, Func<CommandResult, bool>? mayLackKey = null)
    {
        command.Add(_key);
        command.Add(_label);
        command.Add(_maxAttempts);
        command.Add(_allowMissing);
        command.Add(_allowWeakSecret);
        command.Add(_allowPublicKey);
        command.Add(VaultGuard.NewOption());
        if (_isFirst)
        {
            FileArgument.AddTo(command, _key, "the private key; - for standard input; the same as --key", mayLackKey);
        }
    }

    /// <summary>Applies <c>--allow-missing</c> to the client's options.</summary>
    internal void Apply(ParseResult parsed, CustodianClientOptions options) =>
        options.AllowPartialEnrolment = parsed.GetValue(_allowMissing);

    /// <summary>The option that names the key's file.</summary>
    internal Option<string> File => _key;

    /// <summary>
    /// The path beside which copies of former keys are written: the key's file, or <c>private.pem</c> for a key from standard input.
    /// </summary>
    internal string PathBeside(ParseResult parsed) => parsed.GetValue(_key) is { } path and not StandardInput ? path : "private.pem";

    /// <summary>The key's file as messages name it.</summary>
    internal string NameOf(ParseResult parsed) =>
        parsed.GetRequiredValue(_key) is var name && name == StandardInput ? "the key on standard input" : name;

    /// <summary>Whether a key was given.</summary>
    internal bool IsGiven(SymbolResult parsed) => parsed.GetResult(_key) is not null;

    /// <summary>
    /// The label and the number of attempts from the command line. If one is not given, it stays unset, so that a record keeps its value.
    /// </summary>
    internal EnrollOptions Beside(ParseResult parsed)
    {
        EnrollOptions options = new() { MaxAttempts = parsed.GetValue(_maxAttempts) };
        return parsed.GetValue(_label) is { } label ? options with { Label = label } : options;
    }

    /// <summary>
    /// The record's settings from the command line, with the recovered key's label and content type as defaults. If the secret opened
    /// several keys, no defaults are set, and the SDK uses those of the key that is kept.
    /// </summary>
    internal EnrollOptions Beside(ParseResult parsed, RecoverResult former) =>
        former.OtherKeys.IsEmpty
            ? Beside(parsed) with
            {
                Label = parsed.GetValue(_label) ?? former.Label,
                ContentType = former.ContentType,
            }
            : Beside(parsed);

    /// <summary>
    /// Warns after a change under the owner key alone, which cannot read the label and the content type that the key had.
    /// </summary>
    internal void WarnOfLostText(KeyCommandContext call)
    {
        const string restore = "only an app can set a content type again";
        if (call.Parsed.GetResult(_label) is null)
        {
            call.Reporter.Warn(
                "your key file is kept unchanged, but a label or content type that was kept with it is gone: an owner key cannot read them",
                $"custody change-secret --label NAME, with the new secret, sets a label; {restore}"
            );
        }
        else
        {
            call.Reporter.Warn(
                "your key file is kept unchanged, but a content type that was kept with it is gone: an owner key cannot read it",
                restore
            );
        }
    }

    /// <summary>Reads the key, and raises the objections to its file. The caller disposes the key.</summary>
    /// <exception cref="CommandFailedException">The file cannot be used, or is no private key.</exception>
    internal async Task<SecretBytes> ReadKeyAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        SecretBytes key = ReadUnchecked(call);
        try
        {
            await call.ObjectAsync(Inspect(call, key), cancellation);
            return key;
        }
        catch
        {
            key.Dispose();
            throw;
        }
    }

    /// <summary>Reads the key, for the caller to <see cref="Inspect"/> and to dispose.</summary>
    /// <exception cref="CommandFailedException">
    /// The file cannot be read, or is empty or too large. Or both key and secret are to come from standard input.
    /// </exception>
    internal SecretBytes ReadUnchecked(KeyCommandContext call)
    {
        string name = call.Parsed.GetRequiredValue(_key);
        SecretBytes key =
            name == StandardInput
                ? SecretFile.Read("the key on standard input", InputFor(call), content => new SecretBytes(content))
                : SecretFile.Read(name, content => new SecretBytes(content));
        if (key.Length is > 0 and <= Limits.MaxPayloadSize && !key.FixedTimeEquals(new byte[key.Length]))
        {
            return key;
        }

        int excess = key.Length - Limits.MaxPayloadSize;
        string problem = key.Length == 0 ? "is empty" : "has only zeros";
        key.Dispose();
        throw excess > 0
            ? Failures.KeyTooLarge(excess)
            : CommandFailedException.Usage($"the key {problem}: {name}", "name the private key to be kept");
    }

    /// <summary>
    /// Objects to files that people confuse with their private key, such as the public key. Other doubts are only advice, so that a person
    /// can stop before they type a secret.
    /// </summary>
    internal Objection[] Inspect(KeyCommandContext call, SecretBytes key)
    {
        string name = call.Parsed.GetRequiredValue(_key);
        KeyKind kind = key.WithBytes(content => KeyFile.Recognise(name, content));
        if (call.Reporter.IsForPerson && !call.Secrets.IsStandardInput)
        {
            Advise(call, kind, key);
        }

        return kind switch
        {
            KeyKind.OwnerKey => [Objections.OwnerKey.About(name)],
            KeyKind.Hardware => [Objections.HardwareKey.About(name)],
            _ => MistakenKey.Name(kind) is { } content ? [Objections.PublicKey.About(name, content, PrivateKeyBeside(name))] : [],
        };
    }

    private static void Advise(KeyCommandContext call, KeyKind kind, SecretBytes key)
    {
        if (kind == KeyKind.Locked)
        {
            call.Reporter.Warn(
                "this key has a passphrase of its own: on a new device, you need your secret and the passphrase",
                "keep the passphrase where you find it without this device"
            );
        }
        else if (kind == KeyKind.Sealed)
        {
            call.Reporter.Warn(
                "this file is encrypted to another key: on a new device, you need your secret and that key",
                "have your custodians keep the other key, or the file before it was encrypted"
            );
        }
        else if (kind == KeyKind.Unknown && key.WithBytes(PlainText.IsIn))
        {
            call.Reporter.Warn(
                "this file is plain text and does not look like a private key",
                "if you mean another file, press Ctrl-C and name that one"
            );
        }
    }

    /// <summary>SSH keeps the private key beside the public one, under the same name without <c>.pub</c>.</summary>
    private static string PrivateKeyBeside(string name) =>
        name.EndsWith(".pub", StringComparison.OrdinalIgnoreCase) && name[..^4] is var other && System.IO.File.Exists(other)
            ? $", which is probably {other}"
            : "";

    private static Stream InputFor(KeyCommandContext call) =>
        call.Secrets.IsStandardInput
            ? throw CommandFailedException.Usage(
                "standard input cannot hold both the key and the secret",
                "leave one of --key - and --secret-stdin out"
            )
            : call.Environment.Input;
}
