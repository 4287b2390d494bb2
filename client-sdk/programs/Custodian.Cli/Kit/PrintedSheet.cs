namespace Custodian.Cli.Kit;

/// <summary>What a page shows of a recovery sheet.</summary>
/// <param name="App">The address of the web app; null if none is known.</param>
internal sealed record PrintedSheet(SheetCode Code, SheetKind Kind, TimeSpan Wait, Uri? App);
