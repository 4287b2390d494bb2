using System.CommandLine;
using Custodian.EndToEnd.Tests.Harness;
using Custodian.Soak;

Patient.SwitchOff();
var seconds = new Option<int>("--seconds")
{
    Description = "the shortest time with faults, in seconds; a slow machine goes on until enough operations have succeeded",
    DefaultValueFactory = _ => 600,
};
var nodes = new Option<int>("--nodes") { Description = "how many nodes", DefaultValueFactory = _ => 5 };
var threshold = new Option<int>("--threshold") { Description = "how many nodes a recovery needs", DefaultValueFactory = _ => 3 };
var root = new RootCommand(
    "Enrols, recovers and changes secrets at real nodes that are killed, stopped, delayed and cut off at random, then recovers "
        + "every promised key. Exit status 0 only if no key was lost or wrong, and enough operations succeeded. The faults depend on "
        + "TESTS_SEED, which tests/soak.sh sets from SOAK_SEED."
)
{
    seconds,
    nodes,
    threshold,
};
root.SetAction(
    (parsed, cancellation) =>
        new Soak(
            new SoakOptions(parsed.GetValue(nodes), parsed.GetValue(threshold), TimeSpan.FromSeconds(parsed.GetValue(seconds))),
            TimeProvider.System,
            Console.Error
        ).RunAsync(Console.Out, cancellation)
);
return await root.Parse(args).InvokeAsync();
