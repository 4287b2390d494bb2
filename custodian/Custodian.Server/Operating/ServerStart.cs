using Custodian.Server.Data;
using Custodian.Server.Host;

namespace Custodian.Server.Operating;

/// <summary>The first steps of <c>serve</c>, before it opens the HSM or the database.</summary>
internal static partial class ServerStart
{
    /// <summary>Logs the version, and then what is wrong with the database.</summary>
    /// <exception cref="OperatorException">A shared database lacks a unique index, or may forget what the server confirms.</exception>
    /// <exception cref="StorageException">A shared database cannot be reached.</exception>
    internal static void Begin(ServerSettings server)
    {
        // Disposing the factory writes these lines out, so they come before those of any other logger.
        using ILoggerFactory logs = LoggerFactory.Create(logging => logging.AddServerLog());
        ILogger logger = logs.CreateLogger(typeof(ServerStart));
        LogStarting(logger, server.ProgramName, ServerVersion.Text);
        if (!server.Database.IsShared)
        {
            return;
        }

        IReadOnlyList<IndexShape> missing = DatabaseExaminer.FindMissingIndexes(server.Database);
        if (missing.Any(index => index.IsUnique))
        {
            throw new OperatorException($"{MissingIndexes.Describe(missing)}; {MissingIndexes.Advice}");
        }

        DatabaseFinding[] losses = DatabaseExaminer.FindLosses(server.Database, server.Loss);
        if (losses.Where(loss => loss.Fitness == DatabaseFitness.Unfit).Select(loss => loss.Text).ToArray() is [_, ..] unfit)
        {
            throw new OperatorException($"PostgreSQL may forget what this server confirms: {string.Join("; also, ", unfit)}");
        }

        Array.ForEach([.. DatabaseExaminer.JudgeIndexes(missing), .. losses], finding => LogWarning(logger, finding.Text));
    }

    [LoggerMessage(1, LogLevel.Information, "{Program} {Version} starts")]
    private static partial void LogStarting(ILogger logger, string program, string version);

    [LoggerMessage(2, LogLevel.Warning, "{Finding}")]
    private static partial void LogWarning(ILogger logger, string finding);
}
