namespace Custodian.Cli.Commands;

/// <summary><c>custody set fingerprint</c>.</summary>
internal static class SetFingerprintCommand
{
    private const string Details = """
        Operators compare it over the phone: it is the same only if they have the same set. Users type it when they run custody setup, so
        do not send it together with the file. If there is a login.json beside the set file, the fingerprint covers it, too.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> file = SetCommand.File();
        DocumentedCommand command = new("fingerprint", "20 letters and digits that stand for a set file", Details) { file };
        CommandBody.Attach(command, environment, (parsed, reporter, _) =>
        {
            SetInput set = ClientOptions.ReadSet("FILE", parsed.GetRequiredValue(file));
            string fingerprint = CustodianSet.Fingerprint(set.Set, LoginInput.Read(set, isNeeded: true, reporter));
            reporter.Result(new JsonObject { ["fingerprint"] = fingerprint }, fingerprint + "\n");
            return Task.CompletedTask;
        });
        return command;
    }
}
