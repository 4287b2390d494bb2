using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using Npgsql;
using static Npgsql.PostgresErrorCodes;

namespace Custodian.Server.Data.Postgres;

/// <summary>Translates the failures of Npgsql. A message names the setting to check, and has no password and no data of a row.</summary>
internal static class PostgresFaults
{
    /// <summary>Follows the name of a database or a host.</summary>
    internal const string Pooled =
        "is behind a pooler that shares sessions, such as PgBouncer in transaction mode; "
        + $"name PostgreSQL itself in {Section}:hosts, or use the pooler's session mode";

    /// <summary>Follows the name of a database.</summary>
    internal const string NarrowEncoding =
        "has an encoding that cannot store the audit log; make a database with ENCODING 'UTF8', and copy any data there with pg_dump";

    private const string Section = PostgresSettings.Section;

    /// <summary>A statement failed.</summary>
    /// <param name="isCutOff">Whether the connection ended with it.</param>
    internal static StorageException Translate(NpgsqlException failure, string database, bool isCutOff)
    {
        string? state = failure.SqlState;
        string what = state switch
        {
            ReadOnlySqlTransaction =>
                $"the database {database} is read-only; find out who has set default_transaction_read_only for its server, database or role",
            _ when isCutOff => $"the connection to the database {database} ended: {WordsOf(failure)}",
            DiskFull => $"the database {database} cannot grow: its disk is full",
            UntranslatableCharacter => $"the database {database} {NarrowEncoding}",
            DuplicatePreparedStatement or InvalidSqlStatementName => $"the database {database} {Pooled}",
            LockNotAvailable => $"the database {database} is held by another process, or by a commit that waits for a standby",
            InsufficientPrivilege => $"the role {Section}:user lacks a right in the database {database}: {WordsOf(failure)}",
            _ => $"the database {database} failed: {WordsOf(failure)}",
        };
        return new StorageException(state == DiskFull ? StorageFault.Full : StorageFault.Unavailable, what, failure)
        {
            Driver = new DriverFailure(0, WordsOf(failure)) { IsHeld = state == LockNotAvailable, IsCutOff = isCutOff },
        };
    }

    /// <summary>Why a host did not take a connection.</summary>
    internal static string WhyRefused(Exception failure) =>
        failure switch
        {
            PostgresException { SqlState: InvalidPassword } => $"refuses the password; check {Section}:user and {Section}:password_file",
            PostgresException { SqlState: InvalidAuthorizationSpecification } =>
                $"refuses the login ({WordsOf(failure)}); check {Section}:user, {Section}:certificate and its pg_hba.conf",
            PostgresException { SqlState: InvalidCatalogName } => $"has no such database; check {Section}:database",
            PostgresException { SqlState: DuplicatePreparedStatement or InvalidSqlStatementName } => Pooled,
            PostgresException => $"refuses the connection ({WordsOf(failure)})",
            _ when IsUnreadableFile(failure) =>
                $"needs a file that cannot be read as PEM; check {Section}:certificate, {Section}:key and {Section}:ca_file",
            { InnerException: AuthenticationException } =>
                $"has a certificate that is not trusted or not for this name; check {Section}:ca_file and {Section}:hosts",
            ArgumentException { ParamName: "privateKey" } or { InnerException: ArgumentException { ParamName: "privateKey" } } =>
                $"needs the key of the client's certificate; check {Section}:certificate and {Section}:key",
            _ when Says(failure, "No password") =>
                $"asks for a password; set {Section}:password_file, or load the credential 'postgres-password'",
            _ when Says(failure, "No SSL") => $"offers no TLS; set ssl = on there, or name its Unix socket in {Section}:hosts",
            { InnerException: IOException { InnerException: not (null or SocketException) } } =>
                $"ends the TLS handshake; check {Section}:certificate",
            _ => $"does not answer as PostgreSQL ({WordsOf(failure)}); check {Section}:hosts, and any {Section}:certificate",
        };

    /// <summary>A failure that the driver found itself.</summary>
    internal static StorageException Found(StorageFault fault, string what, bool isCutOff = false) =>
        new(fault, what) { Driver = new DriverFailure(0, what) { IsCutOff = isCutOff } };

    /// <summary>Npgsql reads ca_file during the TLS handshake, so .NET wraps a failure to read it in an AuthenticationException.</summary>
    private static bool IsUnreadableFile(Exception? failure) =>
        failure is CryptographicException or UnauthorizedAccessException or FileNotFoundException
        || (failure is NpgsqlException or AuthenticationException && IsUnreadableFile(failure.InnerException));

    private static bool Says(Exception failure, string words) => failure.Message.Contains(words, StringComparison.Ordinal);

    private static string WordsOf(Exception failure) =>
        failure is PostgresException said
            ? $"{said.MessageText}, SQLSTATE {said.SqlState}"
            : failure.GetBaseException().Message.TrimEnd('.');
}
