using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Tests.Contents;

/// <summary>Whole contents in the data folder.</summary>
public sealed class ContentFolderTests : WholeContentsContract
{
    public ContentFolderTests()
    {
        var folder = new ContentFolder(_folder["data"]);
        folder.Make();
        Whole = folder;
    }

    private protected override IWholeContents Whole { get; }
}
