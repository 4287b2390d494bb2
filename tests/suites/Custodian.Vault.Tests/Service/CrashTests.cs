using System.Globalization;
using Custodian.EndToEnd.Tests.Harness;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Grants;
using Grpc.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Service;

/// <summary>
/// The vault is killed when it enters a system call that makes data durable. After a restart, the same calls are sent again. Then all data
/// must be stored exactly once.
/// </summary>
[Trait("Stage", "vault")]
public sealed class CrashTests(ITestOutputHelper output) : IDisposable
{
    /// <summary>
    /// Steps that every run reaches, whichever threads do the work: the first file that becomes a content, and a commit in the middle.
    /// </summary>
    private static readonly (string Call, int Number)[] CertainSteps = [("rename", 1), ("fsync", 6)];

    private readonly VaultFolder _folder = new();

    /// <summary>
    /// The names of system calls, and the number of the call at which the vault is killed. Each thread counts its own calls, so one number
    /// stands for several places.
    /// </summary>
    public static TheoryData<string, int> Steps()
    {
        (string Call, int Number)[] files = [.. Each("rename", 3), .. Each("unlink", 3)];
        (string Call, int Number)[] database = [.. Each("fsync", 8), .. Each("pwrite64", 40)];
        var steps = new TheoryData<string, int>();
        foreach ((string call, int number) in Effort.IsLong ? files.Concat(database) : CertainSteps)
        {
            steps.Add(call, number);
        }

        return steps;

        static IEnumerable<(string, int)> Each(string call, int most) => Enumerable.Range(1, most).Select(number => (call, number));
    }

    [StraceTheory]
    [MemberData(nameof(Steps))]
    public async Task Kill_AtAStep_LeavesNoHalfVersionAndNoLostOne(string call, int number)
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        var anna = new Person("anna");
        var work = new Work(anna);
        await using (VaultProcess vault = await VaultProcess.StartAsync(_folder))
        {
            await work.BeginAsync(vault);
            string inject = string.Create(CultureInfo.InvariantCulture, $"inject={call}:signal=KILL:when={number}");
            await using ChildProcess strace = ChildProcess.Start(
                "strace",
                ["-f", "-e", $"trace={call}", "-e", inject, "-o", "/dev/null", "-p", $"{vault.Id}"]
            );

            bool wasKilled = false;
            try
            {
                // The vault also writes without a call. So it can be killed before strace is seen in all its threads.
                await Tracing.AttachedAsync(vault.Id);
                await work.RunAsync(vault);
            }
            catch (Exception failure) when (failure is RpcException or IOException)
            {
                wasKilled = true;
                Expect.ExitCode(137, await vault.WaitAsync());
            }

            output.WriteLine($"{call} {number}: {(wasKilled ? $"killed after step {work.Done}" : "was never reached")}");
            Assert.True(wasKilled || !CertainSteps.Contains((call, number)), "the vault was not killed");
            if (!wasKilled)
            {
                strace.Terminate();
                await strace.WaitAsync();
                await vault.StopAsync();
            }
        }

        await using (VaultProcess again = await VaultProcess.StartAsync(_folder))
        {
            await work.RunAsync(again);
            await work.CheckAsync(again);
            Expect.Success(await again.StopAsync());
        }

        Assert.Equal(0, await _folder.RunAsync("verify"));
        Assert.Single(Directory.GetFiles(Path.Combine(_folder.Data, "content")));
        Assert.Empty(Directory.GetFiles(Path.Combine(_folder.Data, "uploads")));
    }

    /// <summary>
    /// Somebody put an older database in place by mistake. The contents that it lacks must stay until the newer one is put back.
    /// </summary>
    [StraceTheory]
    [InlineData("utimensat")]
    [InlineData("rename")]
    public async Task Kill_WhileAFileWithoutARowIsSetAside_LeavesTheFile(string call)
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        string file = Path.Combine(_folder.Data, "content", "newer");
        await File.WriteAllTextAsync(file, "content");
        File.SetLastWriteTimeUtc(file, TimeProvider.System.GetUtcNow().UtcDateTime.AddDays(-60));
        string[] kill = ["-f", "-e", $"trace={call}", "-e", $"inject={call}:signal=KILL", "-o", "/dev/null"];
        string[] serve = [VaultProcess.Program, "serve", "--config", _folder.At("vault.json")];
        ProcessOutcome killed = await ChildProcess.RunAsync("strace", [.. kill, .. serve]);
        Assert.NotEqual(0, killed.ExitCode);

        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        await vault.Services.GetRequiredService<Housekeeping>().TidyAsync();

        Assert.Single(Directory.GetFiles(_folder.Data, "newer", SearchOption.AllDirectories));
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Stores two items, grants the second and removes the first, by calls that can be sent again.</summary>
    private sealed class Work
    {
        private readonly Person _person;
        private readonly Person _bank = new("bank");
        private readonly byte[] _first = RandomNumberGenerator.GetBytes(300_000);
        private readonly byte[] _second = RandomNumberGenerator.GetBytes(300_000);
        private readonly AttributeId _kept = AttributeId.Draw();
        private readonly List<Func<Device, Task>> _steps = [];

        internal Work(Person person) => _person = person;

        /// <summary>How many steps were answered.</summary>
        internal int Done { get; private set; }

        internal async Task BeginAsync(VaultProcess vault)
        {
            Device device = await DeviceAt(vault).BeginAsync();
            AttributeId removed = AttributeId.Draw();
            _steps.Add(Put(device, removed, _first, out _));
            _steps.Add(Put(device, _kept, _second, out Stored kept));
            (GrantItem grant, string[] objects) = device.DraftGrant(_bank, kept);
            _steps.Add(Change(device, device.Next() with { Grant = [grant] }, objects));
            _steps.Add(Change(device, device.Next() with { Remove = [new(removed, 1)] }));
        }

        /// <summary>Sends every call, even those that were answered before.</summary>
        internal async Task RunAsync(VaultProcess vault)
        {
            Device device = DeviceAt(vault);
            Done = 0;
            foreach (Func<Device, Task> step in _steps)
            {
                await step(device);
                Done++;
            }
        }

        internal async Task CheckAsync(VaultProcess vault)
        {
            Device device = DeviceAt(vault);
            Assert.Equal(_second, (await device.ReadAsync(_kept)).Content);
            IEnumerable<VaultEvent> events = HistoryTests.EventsOf(await HistoryTests.WaitForAsync(device, entries: 5));
            Assert.Equal([VaultEvent.Removed, VaultEvent.Granted, VaultEvent.Put, VaultEvent.Put, VaultEvent.KeysChanged], events);
            Assert.Single((await new Device(vault.ClientFor("bank"), _bank).ReceivedAsync()).Events());
        }

        private Device DeviceAt(VaultProcess vault) => new(vault.ClientFor("anna"), _person);

        private static Func<Device, Task> Put(Device device, AttributeId itemId, byte[] content, out Stored stored)
        {
            (stored, PutItem item, string[] objects) = device.Draft(content, itemId);
            Func<Device, Task> change = Change(device, device.Next() with { Put = [item] }, objects);
            return async to =>
            {
                try
                {
                    // If the Change was applied already, the content need not be sent again.
                    await change(to);
                }
                catch (RpcException missing) when (missing.StatusCode == StatusCode.InvalidArgument)
                {
                    await to.UploadRestAsync(content);
                    await change(to);
                }
            };
        }

        /// <summary>Signs a Change once, so that it is the same each time.</summary>
        private static Func<Device, Task> Change(Device device, VaultChange change, params string[] objects)
        {
            string signed = change.Sign(device.Person.Signing);
            string[] brought = [device.Keyring, .. objects];
            (device.Counter, device.Last) = (change.Counter, ObjectHash.Of(signed));
            return to => to.SendAsync(signed, brought);
        }
    }
}
