using System.Runtime.ExceptionServices;
using Custodian.Vault;

namespace Custodian.Client.Tests.Readme;

/// <summary>What docs/apps/desktop.md says about threads.</summary>
public sealed class DesktopPageTests : IAsyncLifetime
{
    private const string Secret = "four words make sense";
    private const string NewSecret = "harbour thistle marble fiddle";

    private readonly UiThread _ui = new();
    private TestVault _server = null!;

    private VaultOptions Options => _server.OptionsFor("anna") with { ReadingKeyBits = 0 };

    public async ValueTask InitializeAsync() => _server = await TestVault.StartAsync();

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _ui.Dispose();
    }

    [Fact]
    public void Example_OfThePage_IsTheCodeThatCompiles() =>
        Assert.Contains(
            $"```csharp\n{Excerpt.Of("tests/suites/Custodian.Client.Tests/Readme/DesktopPageTests.cs", "theft")}\n```",
            Repository.Read("docs/apps/desktop.md"),
            StringComparison.Ordinal
        );

    [Fact]
    [Trait("Stage", "client")]
    public async Task ReplaceKey_AfterATheftAsThePageShows_AsksEveryQuestionOnTheUiThread()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync(nodes: 3, threshold: 2);
        await using CustodianAccount phone = custodians.NewAccount("anna", _server);
        await using UnlockedAccount stolen = await phone.CreateAsync(Secret);
        await using CustodianAccount laptop = custodians.NewAccount("anna", _server);
        await using UnlockedAccount unlocked = await laptop.UnlockAsync(Secret);
        var window = new Window(_ui);

        // Without the page's code, the window is called on another thread.
        var direct = new NewKeyQuestions { Secret = window.AskSecretAsync, SaveKey = window.SaveKeyAsync };
        await Assert.ThrowsAsync<ThreadStateException>(() =>
            _ui.RunAsync(() => unlocked.ReplaceKeyAsync(new NewKeyOptions { Goal = NewKeyGoal.Theft, Ask = direct }))
        );

        // The page's code must also finish a replacement that stopped after the new secret was stored.
        var interrupted = new NewKeyOptions
        {
            Goal = NewKeyGoal.Theft,
            Ask = new()
            {
                Secret = (which, _) => Task.FromResult((which == WhichSecret.New ? NewSecret : Secret).AsMemory()),
                SaveKey = (_, _) => Task.FromResult(true),
            },
            OnStep = (at, steps) => _ = steps[at] == NewKeyStep.ReplaceKeys ? throw new OperationCanceledException() : 0,
        };
        await Assert.ThrowsAsync<OperationCanceledException>(() => unlocked.ReplaceKeyAsync(interrupted));

        await _ui.RunAsync(() => ReplaceAsync(unlocked, window));

        Assert.Contains(NewKeyStep.DestroyFormer, window.Steps);
        Assert.False(await unlocked.Servers.OpensVaultAsync(stolen.Key));
        await using UnlockedAccount again = await laptop.UnlockAsync(NewSecret);
        Assert.True(again.Key.FixedTimeEquals(unlocked.Key));
    }

    /// <summary>The generator of keys checks the length itself, so its exception shows on which thread it runs.</summary>
    [Fact]
    public async Task ChangeReadingKey_OnTheUiThread_GeneratesTheKeyElsewhere()
    {
        const int TooLong = 123_456;
        using VaultClient vault = await VaultClient.OpenAsync(new byte[32], Options);

        await AssertThrownElsewhereAsync(
            () => vault.ChangeReadingKeyAsync(TooLong),
            thrown => thrown is ArgumentOutOfRangeException { ActualValue: TooLong }
        );
    }

    [Fact]
    public async Task Import_OnTheUiThread_OpensTheArchiveElsewhere()
    {
        string missing = Guid.NewGuid().ToString();
        using VaultClient vault = await VaultClient.OpenAsync(new byte[32], Options);

        await AssertThrownElsewhereAsync(
            () => vault.ImportAsync(missing),
            thrown => thrown.Message.Contains(missing, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Open_OnTheUiThread_ReadsTheStoredStateElsewhere()
    {
        var watch = new Watch(_ui);

        await _ui.RunAsync(async () => (await VaultClient.OpenAsync(new byte[32], Options with { Store = new Store(watch) })).Dispose());

        watch.AssertElsewhere();
    }

    [Fact]
    public async Task Put_OnTheUiThread_EncryptsElsewhere()
    {
        var watch = new Watch(_ui);
        using VaultClient vault = await VaultClient.OpenAsync(new byte[32], Options);
        using var content = new Content(watch);

        await _ui.RunAsync(() => vault.PutAsync(content, new VaultCard("Scan")));

        watch.AssertElsewhere();
    }

    /// <summary>A change reads the clock before it signs anything.</summary>
    [Fact]
    public async Task WithdrawAll_OnTheUiThread_SignsTheChangeElsewhere()
    {
        var watch = new Watch(_ui);
        using VaultClient vault = await VaultClient.OpenAsync(new byte[32], Options with { TimeProvider = new Clock(watch) });

        await _ui.RunAsync(() => vault.WithdrawAllAsync());

        watch.AssertElsewhere();
    }

    private static async Task ReplaceAsync(UnlockedAccount unlocked, Window window)
    {
        // theft: begin
        var ui = new TaskFactory(TaskScheduler.FromCurrentSynchronizationContext());
        IProgress<NewKeyStep> shown = new Progress<NewKeyStep>(window.ShowStep);
        var ask = new NewKeyQuestions
        {
            Secret = (which, ct) => ui.StartNew(() => window.AskSecretAsync(which, ct), ct).Unwrap(),
            SaveKey = (key, ct) => ui.StartNew(() => window.SaveKeyAsync(key, ct), ct).Unwrap(),
            IsOwnWalk = (record, ct) => ui.StartNew(() => window.AskIsOwnAsync(record, ct), ct).Unwrap(),
            GiveUpOthers = (records, ct) => ui.StartNew(() => window.AskGiveUpAsync(records, ct), ct).Unwrap(),
        };
        await unlocked.ReplaceKeyAsync(
            new NewKeyOptions
            {
                Goal = NewKeyGoal.Theft,
                Ask = ask,
                OnStep = (at, steps) => shown.Report(steps[at]),
            }
        );
        // theft: end
    }

    private async Task AssertThrownElsewhereAsync(Func<Task> call, Func<Exception, bool> isMeant)
    {
        // Each await throws the exception again, so only the first time counts.
        bool? wasOnUiThread = null;
        void Note(object? sender, FirstChanceExceptionEventArgs thrown)
        {
            if (isMeant(thrown.Exception))
            {
                wasOnUiThread ??= _ui.IsCurrent;
            }
        }

        AppDomain.CurrentDomain.FirstChanceException += Note;
        await Record.ExceptionAsync(() => _ui.RunAsync(call));
        AppDomain.CurrentDomain.FirstChanceException -= Note;

        Assert.False(wasOnUiThread);
    }

    /// <summary>Throws on any other thread than the UI thread, as the controls of WPF do.</summary>
    private sealed class Window(UiThread ui)
    {
        internal List<NewKeyStep> Steps { get; } = [];

        internal void ShowStep(NewKeyStep step) => Steps.Add(OnUiThread(step));

        internal async Task<ReadOnlyMemory<char>> AskSecretAsync(WhichSecret which, CancellationToken _)
        {
            await Task.Yield();
            return OnUiThread(which == WhichSecret.Former ? Secret : NewSecret).AsMemory();
        }

        internal Task<bool> AskIsOwnAsync(RecordSummary _, CancellationToken __) => Task.FromResult(OnUiThread(true));

        internal Task<bool> AskGiveUpAsync(IReadOnlyList<LeftoverRecord> _, CancellationToken __) => Task.FromResult(OnUiThread(true));

        internal async Task<bool> SaveKeyAsync(KeyToSave key, CancellationToken cancellation)
        {
            await key.ReadAsync(cancellation);
            return OnUiThread(true);
        }

        private T OnUiThread<T>(T value) => ui.IsCurrent ? value : throw new ThreadStateException("another thread owns the window");
    }

    /// <summary>Notes on which threads the SDK uses something.</summary>
    private sealed class Watch(UiThread ui)
    {
        private readonly System.Collections.Concurrent.ConcurrentBag<bool> _wasOnUiThread = [];

        internal T Note<T>(T value)
        {
            _wasOnUiThread.Add(ui.IsCurrent);
            return value;
        }

        internal void AssertElsewhere() => Assert.Equal([false], _wasOnUiThread.Distinct());
    }

    private sealed class Store(Watch watch) : IVaultStore
    {
        public string? Load() => watch.Note<string?>(null);

        public void Save(string state) { }
    }

    private sealed class Clock(Watch watch) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => watch.Note(base.GetUtcNow());
    }

    private sealed class Content(Watch watch) : MemoryStream([1, 2, 3])
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            base.ReadAsync(watch.Note(buffer), cancellationToken);
    }
}
