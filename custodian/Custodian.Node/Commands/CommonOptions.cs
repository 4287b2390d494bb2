namespace Custodian.Node.Commands;

/// <summary>The options that every command of a node has, and its messages for failures.</summary>
internal sealed class CommonOptions() : ServerOptions<NodeConfiguration>("node.json", "hsm:sessions=8", ["hsm"], NodeConfiguration.Read)
{
    /// <summary>Makes a command that runs with the node's HSM and database open.</summary>
    internal Command BuildOpen(
        string name,
        string description,
        IEnumerable<Option> own,
        Func<ParseResult, NodeRuntime, CancellationToken, Task<int>> run
    ) => Build(name, description, own, async (parsed, configuration, cancellation) =>
        {
            await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
            return await run(parsed, runtime, cancellation);
        });

    internal override OperatorException? Explain(Exception failure, NodeConfiguration configuration) =>
        failure is HsmException hsm
            ? new(HsmAdvice.For(hsm, configuration.Hsm), hsm.Class == HsmErrorClass.Pin ? ExitCode.PinRefused : ExitCode.Failed)
            : base.Explain(failure, configuration);
}
