namespace Custodian.Cli.Commands.Sets;

/// <summary><c>custody set</c>: for those who choose the custodians, not for their users.</summary>
internal static class SetCommand
{
    /// <summary>Before a set or a deployment is written: objects to the grave risks of the change, and warns of the others.</summary>
    internal static void Weigh(Caller caller, Warning[] risks, IEnumerable<Objection> others)
    {
        Array.ForEach([.. risks.Where(risk => !risk.IsGrave)], risk => caller.Reporter.Warn(risk.Message, risk.Hint));
        caller.Object([.. from risk in risks where risk.IsGrave select Objections.RiskyChange.About(risk.Message, risk.Hint), .. others]);
    }

    /// <summary>
    /// Objects to custodians that survive no loss of a node, unless those in use are as fragile already. So an operator who has accepted
    /// such a set can still upgrade the app, or replace a node.
    /// </summary>
    /// <param name="setting">The option or field that sets the threshold.</param>
    internal static Objection[] CheckSpareNodes(CustodianSet? former, CustodianSet set, string setting)
    {
        bool isNoWorse = former is not null && NeedsEveryNode(former) && set.Threshold <= former.Threshold;
        return NeedsEveryNode(set) && !isNoWorse ? [Objections.NoSpareNode.About(set.Threshold, setting)] : [];

        static bool NeedsEveryNode(CustodianSet set) => set.Participants.Length == set.Threshold;
    }

    internal static Command Build(CommandEnvironment environment) =>
        new("set", "for operators: make and check the file that names the custodians")
        {
            SetMakeCommand.Build(environment),
            SetCheckCommand.Build(environment),
            SetFingerprintCommand.Build(environment),
        };

    /// <summary>The set file that a command reads.</summary>
    internal static Argument<string> File() => FileArgument.Argument<string>("FILE", "the set file");
}
