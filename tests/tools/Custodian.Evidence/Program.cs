using System.Globalization;
using Custodian.Evidence.Branches;
using Custodian.Evidence.Proof;
using Custodian.Evidence.Timing;

CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
switch (args)
{
    case ["proof"]:
        return Prover.Run() ? 0 : 1;
    case ["timing"]:
        return TimingBenchmark.Run(TimeSpan.FromSeconds(12)) ? 0 : 1;
    case ["timing", string text] when int.TryParse(text, out int seconds) && seconds > 0:
        return TimingBenchmark.Run(TimeSpan.FromSeconds(seconds)) ? 0 : 1;
    case ["branches"] when Environment.GetEnvironmentVariable("TRACE_FILE") is { } traceFile:
        return BranchCheck.Run(traceFile) ? 0 : 1;
    default:
        Console.Error.WriteLine("branches           looks for machine code that branches on a secret; run tests/stages/branches.sh");
        Console.Error.WriteLine("proof              proves the compiled field arithmetic; needs z3");
        Console.Error.WriteLine("timing [SECONDS]   looks for times that depend on a secret, for so long in each row. Default 12");
        return 2;
}
