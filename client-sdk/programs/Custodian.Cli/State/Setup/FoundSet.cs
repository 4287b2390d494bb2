namespace Custodian.Cli.State.Setup;

/// <summary>A set that <c>custody setup</c> has read.</summary>
/// <param name="Source">Where it is read again: an address, or a file's full name. A recovery kit names the address that it has.</param>
internal sealed record FoundSet(string Source, SetCopy Copy);
