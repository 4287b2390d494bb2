namespace Custodian.Benchmarks;

/// <summary>People who evaluate at the same time. Each has one record at the node, a token and a connection.</summary>
internal sealed class Callers : IDisposable
{
    private const int MaxAttempts = 100;

    private readonly List<RawCaller> _callers = [];
    private readonly List<SoloRecord> _records = [];

    internal static async Task<Callers> EnrolAsync(Realm realm, NodeProcess node, int count)
    {
        var all = new Callers();
        for (int i = 0; i < count; i++)
        {
            string subject = realm.NewSubject(),
                token = realm.Issuer.TokenFor(node.NodeId, subject);
            var caller = new RawCaller(node.Address, realm.CaFile, () => token);
            all._callers.Add(caller);
            all._records.Add(await SoloRecord.EnrolAsync(caller, realm.SetId, node.NodeId, realm.Issuer.Name, subject, MaxAttempts));
        }

        return all;
    }

    /// <summary>Everybody evaluates this many times, one attempt after another.</summary>
    /// <returns>For each Evaluate: the time from one to the next, and the processor time that was used.</returns>
    internal async Task<(double Time, double Processor)> EvaluateAsync(int times, Func<double> processor)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(times, MaxAttempts);
        SoloRecord.Attempt[][] attempts = [.. _records.Select(record => AttemptsAt(record, times))];
        ulong[] last = new ulong[_records.Count];
        (double Time, double Processor) measured = await MeasureAsync(times, processor, async (person, time) =>
            last[person] = (await _records[person].EvaluateAsync(attempts[person][time])).Sequence
        );
        await Task.WhenAll(_records.Select(async (record, i) => await record.ConfirmAsync(attempts[i][^1], last[i])));
        return measured;
    }

    /// <inheritdoc cref="EvaluateBenchmark.EvaluateOnceAsync"/>
    internal Task<double> EvaluateOnceAsync(int round) => EvaluateBenchmark.EvaluateOnceAsync(_records[0], round);

    /// <summary>Everybody makes a recovery's calls to the node this many times: Describe, Evaluate and Confirm.</summary>
    /// <returns>The same values as <see cref="EvaluateAsync"/>, but for each recovery.</returns>
    internal Task<(double Time, double Processor)> RecoverAsync(int times, Func<double> processor) =>
        MeasureAsync(times, processor, async (person, _) =>
        {
            SoloRecord record = _records[person];
            await record.StatusAsync();
            SoloRecord.Attempt attempt = record.NewAttempt();
            await record.ConfirmAsync(attempt, (await record.EvaluateAsync(attempt)).Sequence);
        });

    /// <summary>The attempts share one point, because blinding takes as long as evaluating. The node does the same work for each.</summary>
    private static SoloRecord.Attempt[] AttemptsAt(SoloRecord record, int times)
    {
        SoloRecord.Attempt first = record.NewAttempt();
        return [.. Enumerable.Range(0, times).Select(_ => first with { Id = AttemptId.Draw() })];
    }

    private async Task<(double Time, double Processor)> MeasureAsync(int times, Func<double> processor, Func<int, int, Task> act)
    {
        double used = processor();
        long started = Stopwatch.GetTimestamp();
        await Task.WhenAll(
            Enumerable
                .Range(0, _records.Count)
                .Select(person =>
                    Task.Run(async () =>
                    {
                        for (int time = 0; time < times; time++)
                        {
                            await act(person, time);
                        }
                    })
                )
        );
        double count = _records.Count * times;
        return (Stopwatch.GetElapsedTime(started).TotalMicroseconds / count, (processor() - used) / count);
    }

    public void Dispose()
    {
        _records.ForEach(r => r.Dispose());
        _callers.ForEach(c => c.Dispose());
    }
}
