using Custodian.Server.Data.Sqlite;

namespace Custodian.Node.Verify;

/// <summary>Checks that the tables are those of the schema, and runs SQLite's own check of the file.</summary>
internal sealed class FileCheck(Sql sql, VerificationReport report)
{
    internal void Run(VerificationProgress progress)
    {
        NodeSchema.Current.RefuseNewer(sql);
        if (!NodeSchema.Current.Describes(sql))
        {
            report.Add(
                new Finding(
                    "schema",
                    null,
                    null,
                    "the tables, indexes, triggers or views are not those that this program makes",
                    FindingAdvice.Schema
                )
            );
        }

        if (MissingIndexes.Describe(NodeSchema.Current.FindMissingIndexes(sql)) is { } missing)
        {
            report.Add(new Finding("schema", null, null, missing, MissingIndexes.Advice));
        }

        // PostgreSQL has its own tools for its files.
        if (sql is SqliteFile file)
        {
            progress.Report("SQLite checks its own structures");
            StructureCheck.Run(
                file,
                damaged => report.Add(new Finding("file", null, null, damaged, FindingAdvice.File)),
                unused => report.Add(new Finding("file", null, null, unused, FindingAdvice.Unused))
            );
        }
    }
}
