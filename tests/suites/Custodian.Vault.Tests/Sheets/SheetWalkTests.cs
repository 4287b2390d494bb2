using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>A walk to a new key deletes the sheets of the former one. Anna's root is in a file here, so the walk needs no custodian.</summary>
public sealed class SheetWalkTests : SheetOwnerTests
{
    private readonly List<string> _told = [];

    [Fact]
    public async Task Walk_SaysFirstWhichSheetsHoldTheKey_AndDeletesThemBeforeItChangesAnythingElse()
    {
        using SecretBytes other = VaultRoots.Make(RootHolder.Custodians);
        await MakeAsync();
        await MakeAtNodesAsync(other);
        await MakeAsync();

        using NewKeyResult done = await WalkAsync(agrees: true);

        Assert.Equal(["sheets 1 3", "Prepare with 2 passes", "AddRoot with 0 passes"], _told.Take(3));
        Assert.True(done.Sheets is { IsComplete: true, Deleted: [1, 3], VaultError: null });
        Assert.Equal(2, Assert.Single((await _servers.SheetsAsync()).Sheets).Number);
    }

    [Fact]
    public async Task Walk_IfTheUserKeepsTheSheets_StopsAndDeletesNone()
    {
        await MakeAsync();

        var stopped = await Assert.ThrowsAsync<NewKeyException>(() => WalkAsync(agrees: false));

        Assert.Equal((NewKeyObstacle.Declined, "sheets 1"), (stopped.Obstacle, Assert.Single(_told)));
        Assert.Equal((1, 1), ((await _servers.SheetsAsync()).Sheets.Count, Slots.Passes.Count));
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(3, 0)]
    public async Task Walk_WithSilentNodesAndNoQuestion_GoesOn_AndNamesWhatIsLeft(int silent, int known)
    {
        (_, string code) = await MakeAsync();
        using OpenedSheet opened = await OpenAsync(code, "anna");
        Refuse(..silent, "Sheets", "Delete");

        using NewKeyResult done = await WalkAsync(agrees: null);

        Assert.Equal(_nodes.Nodes.Take(silent).Select(node => node.Id), done.Sheets!.Missing);
        Assert.Equal((false, known), (done.Sheets.IsComplete, done.Sheets.Left.Length));
        Assert.Equal(VaultCause.PassRejected, (await Assert.ThrowsAsync<VaultException>(() => ReadWithAsync(opened))).Cause);
    }

    /// <param name="agrees">The answer to the question about sheets; null for an app that does not know it.</param>
    private Task<NewKeyResult> WalkAsync(bool? agrees) =>
        _servers.ReplaceKeyAsync(
            new NewKeyOptions
            {
                Goal = NewKeyGoal.Theft,
                Holder = RootHolder.Own,
                Root = _root,
                OnStep = (at, steps) => _told.Add($"{steps[at]} with {Slots.Passes.Count} passes"),
                Ask = new NewKeyQuestions
                {
                    SaveKey = (_, _) => Answer("save", true),
                    NewFile = (key, _) => Task.FromResult(new SecretBytes(BytesOf(key))),
                    DeleteSheets = agrees is { } answer ? (sheets, _) => Answer(Names(sheets), answer) : null,
                },
            }
        );

    private static string Names(ImmutableArray<SheetSummary> sheets) => $"sheets {string.Join(' ', sheets.Select(sheet => sheet.Number))}";

    private Task<bool> Answer(string question, bool answer)
    {
        _told.Add(question);
        return Task.FromResult(answer);
    }
}
