namespace Custodian.Vault.Flows;

/// <summary>Takes the files of an export: a folder, or the zip in a backup. Paths have <c>/</c> between their names.</summary>
internal interface IExportTarget
{
    /// <summary>Its name in messages.</summary>
    string Kind { get; }

    /// <summary>Makes a directory, unless it is there.</summary>
    void Make(string folder);

    /// <summary>Writes a file.</summary>
    Task WriteAsync(string name, Func<Stream, Task> write);

    /// <summary>Writes the list. It comes last, so an export without it did not end.</summary>
    Task EndAsync(Func<Stream, Task> writeList);
}
