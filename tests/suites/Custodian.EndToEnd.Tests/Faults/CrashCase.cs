using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Faults;

/// <summary>The operation that a crash interrupts.</summary>
internal enum CrashOperation
{
    Enrol,
    ChangeSecret,
    Recover,
    DeleteBySecret,
    DeleteByOwnerKey,
}

/// <summary>
/// One person whose client or node crashes at one point of one operation. Afterwards the old or the new secret must recover, and every
/// reported success must be true. No counter may be lower than the number of evaluations. The next run of the same command must finish or
/// replace the interrupted operation.
/// </summary>
internal sealed partial class CrashCase : IDisposable
{
    private const string Old = "the old secret";
    private const string New = "the new secret";
    private const string Next = "the next secret";
    private const int MaxAttempts = 10;

    private readonly CrashBench _bench;
    private readonly CrashOperation _operation;
    private readonly (string Subject, CrashScript Script) _person;
    private readonly byte[] _key = RandomNumberGenerator.GetBytes(300);
    private SecretBytes? _ownerKey;

    private CrashCase(CrashBench bench, CrashOperation operation) => (_bench, _operation, _person) = (bench, operation, bench.NewSubject());

    internal string Subject => _person.Subject;

    internal CrashScript Script => _person.Script;

    /// <summary>The exception of the operation; null if it succeeded.</summary>
    internal CustodyException? Failure { get; private set; }

    /// <summary>Creates a case as soon as the bench has a free place.</summary>
    internal static async Task<CrashCase> BeginAsync(CrashBench bench, CrashOperation operation)
    {
        await bench.EnterAsync();
        return new CrashCase(bench, operation);
    }

    /// <summary>Prepares the state that the operation needs.</summary>
    internal async Task PrepareAsync()
    {
        if (_operation != CrashOperation.Enrol)
        {
            await using CustodianClient device = Device();
            using EnrollResult enrolled = await device.EnrollAsync(_key, Old);
            Assert.True(enrolled.IsComplete, "the record to begin with is not complete");
            byte[] owner = new byte[enrolled.OwnerKey.Length];
            enrolled.OwnerKey.CopyTo(owner);
            _ownerKey = new SecretBytes(owner);
        }
    }

    /// <summary>Runs the operation with the SDK while the script is armed. Returns whether it reported success.</summary>
    internal async Task<bool> RunAsync()
    {
        // Disposal waits for the settlement. That belongs to the operation, and fails if the client is gone.
        await using CustodianClient device = Device(o => o.MaxRetries = 0);
        try
        {
            return await RunAsync(device, _operation);
        }
        catch (CustodyException failure)
        {
            Failure = failure;
            return false;
        }
    }

    /// <summary>The command and its standard input for <c>custody</c>.</summary>
    internal (string Input, string[] Command) Command(string keyFile) =>
        _operation switch
        {
            CrashOperation.Enrol => (Old, ["enroll", "--json", "--key", keyFile]),
            CrashOperation.ChangeSecret => ($"{Old}\n{New}", ["change-secret", "--json"]),
            CrashOperation.Recover => (Old, ["recover", "--json", "--out", _written = _bench.Realm.NewFile("recovered")]),
            _ => (Old, ["delete", "--json", "--yes"]),
        };

    /// <summary>Writes the key to a file for <c>custody</c>.</summary>
    internal string WriteKey()
    {
        string file = _bench.Realm.NewFile("private.key");
        File.WriteAllBytes(file, _key);
        return file;
    }

    /// <summary>Checks all guarantees. Every node must be running again.</summary>
    /// <param name="reported">Whether the operation reported success.</param>
    /// <param name="again">Runs the same command first. If null, a recovery comes first, which finishes an interrupted change.</param>
    internal async Task VerifyAsync(bool reported, Func<Task<SecondRun>>? again)
    {
        Script.Disarm();
        await AssertCountersAsync();
        reported |= again is not null && await RunAgainAsync(again);
        switch (_operation)
        {
            case CrashOperation.Enrol:
                await VerifyEnrolmentAsync(reported);
                break;
            case CrashOperation.ChangeSecret:
                await VerifyChangeAsync(reported);
                break;
            case CrashOperation.Recover:
                Assert.True(await OpensAsync(Old), "the secret does not recover");
                await AssertCleanStateAsync();
                break;
            default:
                await VerifyDeletionAsync(reported);
                break;
        }
    }

    public void Dispose()
    {
        _ownerKey?.Dispose();
        _bench.Leave();
    }

    private async Task<bool> RunAsync(CustodianClient device, CrashOperation what)
    {
        switch (what)
        {
            case CrashOperation.Enrol:
                (await device.EnrollAsync(_key, Old)).Dispose();
                return true;
            case CrashOperation.ChangeSecret:
                (await device.ChangeSecretAsync(Old, New)).Dispose();
                return true;
            case CrashOperation.Recover:
                using (RecoverResult recovered = await device.RecoverAsync(Old))
                {
                    return recovered.PrivateKey.FixedTimeEquals(_key);
                }

            case CrashOperation.DeleteBySecret:
                return (await device.DeleteAsync(Old)).IsComplete;
            default:
                return (await device.DeleteAsync(_ownerKey!)).IsComplete;
        }
    }

    private async Task VerifyEnrolmentAsync(bool reported)
    {
        bool recovers = await OpensAsync(Old);
        Assert.True(recovers || !reported, "an enrolment that reported success does not recover");
        await using CustodianClient device = Device();
        if (recovers)
        {
            await Assert.ThrowsAsync<AlreadyEnrolledException>(() => device.EnrollAsync(_key, Next));
            if (!reported)
            {
                // The record may be at no more nodes than the threshold. A change of the secret stores a record at all nodes.
                await AgainAsync(() => device.ChangeSecretAsync(Old, Next));
                Assert.True(await OpensAsync(Next), "the change after the recovery is not in effect");
            }
        }
        else
        {
            await AgainAsync(() => device.EnrollAsync(_key, Next));
            Assert.True(await OpensAsync(Next), "the second enrolment does not recover");
        }

        await AssertCleanStateAsync();
    }

    private async Task VerifyChangeAsync(bool reported)
    {
        // A person may try either secret first. The first try must not break the second.
        string[] order = Subject[^1] % 2 == 0 || reported ? [New, Old] : [Old, New];
        string? opened = null;
        foreach (string secret in order)
        {
            opened ??= await OpensAsync(secret) ? secret : null;
        }

        Assert.True(opened is not null, "neither the old nor the new secret recovers");
        Assert.True(!reported || opened == New, "a change that reported success is not in effect");
        await using CustodianClient device = Device();
        try
        {
            // The old secret cannot tell which key the record of the new one holds, so the person names the key.
            await AgainAsync(() => device.ChangeSecretAsync(opened, Next, new EnrollOptions { RemoveOtherRecords = opened == Old }));
        }
        catch (EnrollmentRefusedException refused) when (refused.IsOfReplacedRecord)
        {
            // This happens only if the change was in effect when the client died, and some nodes no longer hold the old record. The old
            // secret does not give the owner key for the newer record. The person is told to use the new secret, and that must work.
            Assert.Equal((Old, false), (opened, reported));
            Assert.True(await OpensAsync(New), "the change is said to be in effect, and its secret does not recover");
            await AgainAsync(() => device.ChangeSecretAsync(New, Next));
        }

        Assert.True(await OpensAsync(Next), "the second change is not in effect");
        await AssertCleanStateAsync();
    }

    private async Task VerifyDeletionAsync(bool reported)
    {
        bool recovers = await OpensAsync(Old);
        Assert.True(!recovers || !reported, "a deletion that reported success is not one");
        await using CustodianClient device = Device();
        try
        {
            // The secret deletes the record as long as it recovers. If fewer nodes than the threshold hold the record, only the owner key
            // can delete it.
            bool complete = await RunAsync(device, recovers ? _operation : CrashOperation.DeleteByOwnerKey);
            Assert.True(complete, "the second deletion left something");
        }
        catch (RecordNotFoundException)
        {
            Assert.False(recovers, "a record that recovers was not found");
        }

        Assert.All((await device.DescribeAsync()).AtNodes.Values, held => Assert.Empty(held));
        (await device.EnrollAsync(_key, Next)).Dispose();
        Assert.True(await OpensAsync(Next), "an enrolment after the deletion does not recover");
    }

    private async Task AgainAsync(Func<Task<EnrollResult>> command) => (await RetryAfterWaitAsync(command)).Dispose();

    /// <summary>Whether a secret recovers the key on a new device. Returns after the settlement.</summary>
    private async Task<bool> OpensAsync(string secret)
    {
        await using CustodianClient device = Device();
        try
        {
            using RecoverResult recovered = await device.RecoverAsync(secret);
            Assert.True(recovered.PrivateKey.FixedTimeEquals(_key), "another key came back");
            return true;
        }
        catch (Exception no) when (no is WrongSecretException or RecordNotFoundException or TooFewNodesException)
        {
            return false;
        }
    }

    private async Task AssertCountersAsync()
    {
        await using CustodianClient device = Device();
        AccountDescription account = await device.DescribeAsync();
        for (int i = 0; i < _bench.Realm.Nodes.Count; i++)
        {
            var node = Protocol.NodeId.Parse(_bench.Realm.Nodes[i].NodeId);
            foreach (RecordAtNode shown in account.AtNodes[node])
            {
                int evaluated = Script.ChargedAt(i, ByteString.CopyFrom(shown.Record.Id.ToArray()));
                Assert.Equal(evaluated, MaxAttempts - shown.AttemptsLeft);
            }
        }
    }

    /// <summary>Checks that one record is in effect at all nodes with all its attempts, and that nothing else remains.</summary>
    private async Task AssertCleanStateAsync()
    {
        await using CustodianClient device = Device();
        AccountDescription account = await device.DescribeAsync();
        Assert.Equal(_bench.Realm.Nodes.Count, account.AtNodes.Count);
        Assert.All(account.AtNodes, node =>
        {
            RecordAtNode only = Assert.Single(node.Value);
            Assert.Equal((Client.RecordState.Active, MaxAttempts), (only.State, only.AttemptsLeft));
        });
    }

    private CustodianClient Device(Action<CustodianClientOptions>? change = null) => _bench.Realm.Client(Subject, change);
}
