using System.Text.Json;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Tests.Commands.Vault.Folders;

/// <summary>Folders, names and the trash in <c>custody vault</c>.</summary>
public sealed class VaultFolderCommandsTests : CustodyVaultTests
{
    [Fact]
    public async Task Items_InFolders_AreFoundByNameOrPath_AndMoveWithoutAnUpload()
    {
        await PutAsync("Return", "first", "Taxes/2025");
        Assert.Equal("Taxes/2026/Return is in your vault (a fact)\n", await PutAsync("Return", "second", " /taxes/ 2026/"));
        await AssertFailsAsync(12, "2 items are called return", "get", "return");
        await _anna.DoAsync("put", "--name", "Taxes/2026/Return", "--text", "third");
        long uploaded = _vault.Script.Uploaded;

        await _anna.DoAsync("rename", "Taxes/2025/Return", "Old return");
        Assert.Equal("Old return is in Taxes/2026\n", await SayAsync("move", "old return", "--to", "TAXES/2026"));
        await AssertFailsAsync(8, "two items would have the path Taxes/2026/Return", "rename", "Old return", "Return");
        await _anna.DoAsync("rename", "--folder", "taxes", "Archive/Taxes");

        Assert.Equal(uploaded, _vault.Script.Uploaded);
        Assert.Matches(
            "^Archive/Taxes/2026/Old return .*\nArchive/Taxes/2026/Return .*\nArchive/Taxes/2025/  \\(empty\\)\n",
            await SayAsync("list")
        );
        Assert.Equal("third", (await SayAsync("get", "Return")).TrimEnd());
        Assert.Equal("Return is at the top\n", await SayAsync("move", "Return", "--to", "/"));
        JsonElement list = await _anna.DoAsync("list");
        Assert.Equal(4, list.GetProperty("folders").GetArrayLength());
        Assert.False(list.GetProperty("items")[0].TryGetProperty("folder", out _));
        Assert.Equal("Archive/Taxes/2026", list.GetProperty("items")[1].GetProperty("folder").GetString());
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Trash_OfASharedItem_EndsItsGrant_AndCanBeUndoneUntilItIsEmptied()
    {
        await _anna.MeetAsync(_bank);
        await PutAsync("Birth", Birth, "Personal");
        await _anna.DoAsync("rename", "Birth", "Birthday");
        string[] share = ["share", "Birthday", "--with", "bank", "--for", "a loan", "--until", "30d"];
        (_, string consent, string messages) = await _anna.SayAsync(share);
        Assert.Contains("sees its former name, Birth", messages, StringComparison.Ordinal);
        Assert.Matches("what +Birth ", consent + messages);
        await _anna.DoAsync([.. share, "--agree", (consent + messages).Split("--agree ")[1].Split(' ', '\n')[0]]);

        Assert.StartsWith(
            "Birthday is in the trash; bank can no longer read it\n",
            await SayAsync("trash", "--folder", "personal"),
            StringComparison.Ordinal
        );
        Assert.NotEqual(0, (await _bank.SayAsync(["get", "--from", "anna"])).Status);
        await AssertFailsAsync(7, "Birthday is in the trash", "get", "Birthday");
        Assert.StartsWith("Personal/Birthday ", await SayAsync("list", "--trash"), StringComparison.Ordinal);
        Assert.Equal("Birthday is in Personal again\n", await SayAsync("trash", "--undo", "Birthday"));

        await _anna.DoAsync("trash", "Birthday");
        await AssertFailsAsync(2, "--yes", "trash", "--empty");
        Assert.Equal(1, (await _anna.DoAsync("list")).GetProperty("trash").GetArrayLength());
        Assert.Equal(1, (await _anna.DoAsync("trash", "--empty", "--yes")).GetProperty("removed").GetArrayLength());
        Assert.Equal("the trash is empty\n", await SayAsync("list", "--trash"));
    }

    [Fact]
    public async Task RemoveAndPut_WithANamesakeInAnotherFolder_DoNotGuess()
    {
        await PutAsync("Scan", "a", "A");
        await PutAsync("Scan", "b", "B");
        await AssertFailsAsync(8, "there is A/Scan and B/Scan", "put", "--name", "Scan", "--text", "c", "--json");

        await _anna.DoAsync("move", "A/Scan", "--to", "/");
        await AssertFailsAsync(12, "2 items are called Scan", "remove", "Scan", "--yes");
        await _anna.DoAsync("trash", "B/Scan");
        await AssertFailsAsync(12, "in the trash", "remove", "Scan", "--yes");

        Assert.Equal("B/Scan is removed\n", await SayAsync("remove", "B/Scan", "--yes"));
        Assert.Equal("a", (await SayAsync("get", "Scan")).TrimEnd());
    }

    [Fact]
    public async Task Edits_ThatWouldGiveTwoItemsOnePath_ChangeNothing()
    {
        await PutAsync("k", "trashed", "a");
        await _anna.DoAsync("trash", "a/k");
        await PutAsync("k", "1", "a");
        await PutAsync("K", "2", "b");
        string before = (await _anna.DoAsync("list")).GetRawText();

        await AssertFailsAsync(8, "two items would have the path b/k", "move", "a/k", "--to", "b");
        await AssertFailsAsync(8, "two items would have the path c/K", "move", "a/k", "b/K", "--to", "c");
        await AssertFailsAsync(8, "two items would have the path b/k", "rename", "a/k", "b/k");
        await AssertFailsAsync(8, "two items would have the path B/k", "rename", "--folder", "a", "B");
        await AssertFailsAsync(8, "two items would have the path a/k", "trash", "--undo", "a/k");

        Assert.Equal(before, (await _anna.DoAsync("list")).GetRawText());
        Assert.Equal("k is the new name of K\n", await SayAsync("rename", "b/K", "k"));
        Assert.Equal("key at the top is the new name of k\n", await SayAsync("rename", "b/k", "/key"));
    }

    [Fact]
    public async Task Get_AfterTheItemAtTheTopIsTrashed_GivesNoNamesake()
    {
        await PutAsync("token", "TOP", "/");
        await PutAsync("token", "PROD", "prod");
        Assert.Equal(("TOP\n", "TOP\n"), (await SayAsync("get", "token"), await SayAsync("get", "/token")));

        await _anna.DoAsync("trash", "token");

        await AssertFailsAsync(12, "\"error\":\"name_unclear\"", "get", "token", "--json");
        await AssertFailsAsync(12, "2 items are called token", "trash", "token");
        await AssertFailsAsync(7, "/token is in the trash", "get", "/token");
        Assert.Equal("PROD\n", await SayAsync("get", "prod/token"));
    }

    [Fact]
    public async Task Commands_WithAWrongPathOrOption_ChangeNothing()
    {
        await PutAsync("Note", "a", "A");
        string before = (await _anna.DoAsync("list")).GetRawText();

        await AssertFailsAsync(2, "a folder's path must be", "put", "--name", "Other", "--text", "b", "--folder", "A/../B");
        await AssertFailsAsync(2, "a folder's path must be", "move", "Note", "--to", new string('x', 256));
        await AssertFailsAsync(2, "does not end with a name", "put", "--name", "A/", "--text", "b");
        await AssertFailsAsync(2, "leave --folder out", "put", "--name", "A/Note", "--text", "b", "--folder", "A");
        await AssertFailsAsync(2, "into itself", "rename", "--folder", "A", "a/B");
        await AssertFailsAsync(2, "1 to 1000 characters", "rename", "Note", " ");
        await AssertFailsAsync(7, "nothing called Other", "trash", "Note", "Other");
        await AssertFailsAsync(7, "no folder called B", "trash", "--folder", "B");
        await AssertFailsAsync(2, "say either what", "trash", "Note", "--empty");

        Assert.Equal(before, (await _anna.DoAsync("list")).GetRawText());
    }

    [Fact]
    [Trait("Stage", "client")]
    public async Task Commands_WithoutAnIndexThatCanBeRead_StillShowEveryItem()
    {
        await PutAsync("Note", "a", "A");
        _vault.Memory.Account(new VaultAccount(_vault.Memory.Id, TestTokens.Issuer, "anna")).Folders = "damaged";
        (_, string output, string messages) = await _anna.SayAsync(["list"]);
        Assert.StartsWith("Note ", output, StringComparison.Ordinal);
        Assert.Contains("your folders cannot be read", messages, StringComparison.Ordinal);
    }

    private Task<string> PutAsync(string name, string text, string folder) =>
        SayAsync("put", "--name", name, "--text", text, "--folder", folder);

    private async Task<string> SayAsync(params string[] arguments)
    {
        (int status, string output, string messages) = await _anna.SayAsync(arguments);
        Assert.True(status == 0, messages);
        return output;
    }

    private async Task AssertFailsAsync(int expected, string cause, params string[] arguments)
    {
        (int status, string output, string messages) = await _anna.SayAsync(arguments);
        Assert.Contains(cause, messages + output, StringComparison.Ordinal);
        Assert.Equal(expected, status);
    }
}
