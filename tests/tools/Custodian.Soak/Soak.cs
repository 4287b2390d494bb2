using Custodian.EndToEnd.Tests.Harness;
using Custodian.Testing;

namespace Custodian.Soak;

/// <summary>The options of a soak test.</summary>
/// <param name="Nodes">The number of nodes.</param>
/// <param name="Threshold">The number of nodes that a recovery needs.</param>
/// <param name="Length">The shortest time with faults.</param>
internal sealed record SoakOptions(int Nodes, int Threshold, TimeSpan Length)
{
    /// <summary>So many enrolments, and so many recoveries, must succeed: a thousand for each ten minutes.</summary>
    internal int Least => (int)Math.Ceiling(1000 * (Length / TimeSpan.FromMinutes(10)));
}

/// <summary>Runs waves of new people at one realm while faults happen. At the end, recovers every key that was ever guaranteed.</summary>
internal sealed class Soak(SoakOptions options, TimeProvider time, TextWriter progress)
{
    private const int SubjectsOfAWave = 40;
    private const int OperationsOfAWave = 4 * SubjectsOfAWave;
    private const int Workers = 24;

    /// <summary>If so many waves in a row have no enrolment, or no recovery, the count will never come.</summary>
    private const int MostIdleWaves = 20;

    private readonly long _started = time.GetTimestamp();
    private readonly List<Traffic> _waves = [];

    private TimeSpan Elapsed => time.GetElapsedTime(_started);

    private bool IsStuck => _waves.Count >= MostIdleWaves && Succeeded(_waves.TakeLast(MostIdleWaves)) == 0;

    /// <summary>Runs the test and writes the summary.</summary>
    /// <returns>The exit status: 0 if no key was lost and no result was wrong.</returns>
    internal async Task<int> RunAsync(TextWriter summary, CancellationToken cancellation)
    {
        progress.WriteLine(
            $"seed {Effort.Seed}: {options.Threshold} of {options.Nodes} nodes, at least {options.Length.TotalSeconds:0} s, starting the nodes"
        );
        await using Realm realm = await Realm.StartAsync(options.Nodes, options.Threshold, proxied: true);

        // An empty text matches every warning and error. The summary lists them.
        realm.Expected.Add("");
        Weather weather = await WeatherAsync(realm, cancellation);
        progress.WriteLine($"{Elapsed.TotalSeconds, 5:0} s  no more faults: recovering every promised key");
        TrafficReport kept = await VerifyAsync();
        var report = new SoakSummary(new TrafficReport([.. _waves.SelectMany(w => w.Report.Results)]), kept, weather.Faults, Elapsed)
        {
            Least = options.Least,
            IsStuck = IsStuck,
            Promised = _waves.Sum(w => w.Subjects.Count(s => s.IsPromised)),
            Complaints = [.. realm.Nodes.SelectMany(n => n.Complaints)],
        };
        report.Write(summary);
        return report.IsSound ? 0 : 1;
    }

    /// <summary>The number of enrolments or of recoveries that have succeeded, whichever is lower.</summary>
    private static int Succeeded(IEnumerable<Traffic> waves) =>
        new[] { TrafficOperation.Enrol, TrafficOperation.Recover }.Min(operation =>
            waves.Sum(wave => wave.Report.Count(operation, TrafficOutcome.Done))
        );

    /// <summary>A slow machine goes on after the time, until it has the count.</summary>
    private async Task<Weather> WeatherAsync(Realm realm, CancellationToken cancellation)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        TimeSpan end = Elapsed + options.Length;
        var weather = new Weather(realm, options.Nodes - options.Threshold, time);
        Task storm = weather.RunAsync(over.Token);
        while (!over.IsCancellationRequested && !IsStuck && (Elapsed < end || Succeeded(_waves) < options.Least))
        {
            var wave = new Traffic(realm, OptionsOf(_waves.Count));
            _waves.Add(wave);
            await wave.RunAsync(OperationsOfAWave, over.Token);
            Tell(wave.Report, weather);
        }

        await over.CancelAsync();
        await storm;
        return weather;
    }

    /// <summary>
    /// In three of four waves, people accept an enrolment at fewer nodes. In the fourth they need all nodes, so most enrolments are
    /// refused. Every second wave also changes secrets.
    /// </summary>
    private static TrafficOptions OptionsOf(int wave) =>
        new()
        {
            Subjects = SubjectsOfAWave,
            Workers = Workers,
            Cycle =
            [
                TrafficOperation.Recover,
                wave % 2 == 0 ? TrafficOperation.ChangeSecret : TrafficOperation.Check,
                TrafficOperation.Recover,
            ],
            Client = client =>
            {
                client.AttemptTimeout = TimeSpan.FromSeconds(2);
                client.AllowPartialEnrolment = wave % 4 != 3;
            },
        };

    private async Task<TrafficReport> VerifyAsync()
    {
        List<TrafficResult> results = [];
        foreach (Traffic wave in _waves)
        {
            results.AddRange((await wave.VerifyAsync()).Results);
        }

        return new TrafficReport(results);
    }

    private void Tell(TrafficReport wave, Weather weather) =>
        progress.WriteLine(
            $"{Elapsed.TotalSeconds, 5:0} s  wave {_waves.Count}: {wave.Done} done, {wave.Refused} refused, {wave.Lost} lost, {wave.Wrong} wrong, "
                + $"{wave.Broken} broken; {weather.Faults.Values.Sum()} faults so far"
        );
}
