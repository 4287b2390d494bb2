using Custodian.Cli.Secrets;
using Custodian.Cli.State.Keys;

namespace Custodian.Cli.Commands.Running;

/// <summary>
/// The key that a command is about: the first one, or one that the user enrolled with <c>custody start-over</c>. If a secret does not work,
/// it says which other key may be meant.
/// </summary>
internal sealed class FreshStartChoice : IDisposable
{
    private readonly CustodianClient _first;
    private readonly CustodianClient? _later;
    private readonly bool _isRemembered;
    private readonly CommandEnvironment _environment;

    /// <param name="given">The number of <c>--started-over</c>, 0 for the first key; null for the key that this device remembers.</param>
    internal FreshStartChoice(ClientInput input, CustodianClientOptions options, CommandEnvironment environment, int? given)
    {
        Number = given ?? input.State?.FreshStart ?? 0;
        (_isRemembered, _environment) = (given is null, environment);
        _first = new CustodianClient(input.Set, options);
        _later = Number > 0 ? _first.ForRestart(Number) : null;
        State = _later is null ? input.State : input.State?.ForFreshStart(Number, _later.Custodians.Id);
    }

    /// <summary>The number of the copy of the key; 0 for the first one.</summary>
    internal int Number { get; }

    /// <summary>The client of the key's record.</summary>
    internal CustodianClient Client => _later ?? _first;

    /// <summary>The files of this device for the key; null with <c>--set</c>.</summary>
    internal CommandState? State { get; }

    /// <summary>Asks for the user's other copies of the key, by number. A copy is included unless it is certain that none exists.</summary>
    internal async Task<Dictionary<int, AccountDescription>> DescribeOthersAsync(CancellationToken cancellation)
    {
        Dictionary<int, AccountDescription> all = new(await _first.DescribeRestartsAsync(cancellation));
        if (_later is not null)
        {
            all[0] = await _first.DescribeAsync(progress: null, cancellation);
        }

        return all.Where(copy => copy.Key != Number && copy.Value.Absence is not RecordNotFoundException).ToDictionary();
    }

    /// <summary>The failure of a command, with a hint if another key may be meant.</summary>
    /// <param name="error">See <see cref="FreshStartHint.MayExplain"/>.</param>
    /// <param name="secrets">Where the secret came from.</param>
    internal async Task<CommandFailedException> ExplainAsync(Exception error, SecretInput secrets, CancellationToken cancellation)
    {
        CommandFailedException failure = error switch
        {
            WrongSecretException wrong => AttemptFailures.OfWrongSecret(
                wrong,
                secrets.Remarks,
                _environment.Time.GetUtcNow(),
                StoredOwnerKey.ChangeCommand(State, wrong.Attempts)
            ),
            LockedException locked => AttemptFailures.OfLocked(locked, StoredOwnerKey.ChangeCommand(State, locked.Attempts)),
            _ => Failures.Of(error),
        };
        return _later is null ? await FreshStartHint.ExplainAsync(failure, _first, _environment, cancellation)
            : _isRemembered ? FreshStartHint.ExplainRemembered(failure)
            : failure;
    }

    public void Dispose()
    {
        _later?.Dispose();
        _first.Dispose();
    }
}
