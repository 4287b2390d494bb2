namespace Custodian.Cli.Commands.Deployments;

/// <summary><c>custody deployment</c>: for those who run nodes, a vault and the web app from one description.</summary>
internal static class DeploymentCommand
{
    internal static Command Build(CommandEnvironment environment) =>
        new("deployment", "for operators: make the files of servers and web app from one description, and check what runs")
        {
            DeploymentMakeCommand.Build(environment),
            DeploymentCheckCommand.Build(environment),
            DeploymentExtensionCommand.Build(environment),
        };
}
