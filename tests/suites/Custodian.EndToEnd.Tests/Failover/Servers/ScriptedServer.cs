using System.Globalization;
using System.Runtime.InteropServices;

namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>
/// A server that tests/server.sh runs. A kill or a freeze hits the server and all its children, as the loss of a machine does. The script
/// ends with its server.
/// </summary>
internal abstract class ScriptedServer(string name, string folder) : Machine(name)
{
    private const int SigKill = 9;
    private const int SigCont = 18;
    private const int SigStop = 19;

    internal string Folder => folder;

    internal override IEnumerable<string> Lines => base.Lines.Concat(File.Exists(this["log"]) ? File.ReadLines(this["log"]) : []);

    /// <summary>The path of a file in its folder.</summary>
    internal string this[string file] => Path.Combine(folder, file);

    /// <summary>The arguments of the script.</summary>
    protected abstract string[] Arguments { get; }

    private int ServerId => int.Parse(File.ReadAllText(this["pid"]), CultureInfo.InvariantCulture);

    protected override ChildProcess Launch() =>
        ChildProcess.Start("bash", [Path.Combine(Programs.Root, "tests", "server.sh"), .. Arguments]);

    protected override Task<bool> ServesAsync() => Task.FromResult(Process.Output.SoFar.Contains("ready\n", StringComparison.Ordinal));

    /// <summary>The server stops before its children. Then it can neither start another one nor free the id of one.</summary>
    protected override void Pause()
    {
        Signal([ServerId], SigStop).ForEach(Threads.WaitUntilStopped);
        Signal(HsmHostProcess.ChildrenOf(ServerId), SigStop).ForEach(Threads.WaitUntilStopped);
    }

    protected override void Continue() => Signal([.. HsmHostProcess.ChildrenOf(ServerId), ServerId], SigCont);

    protected override async Task EndAsync()
    {
        if (await ServesAsync())
        {
            Pause();
            List<int> children = Signal(HsmHostProcess.ChildrenOf(ServerId), SigKill);
            await Eventually.HoldsAsync(() =>
                children.SelectMany(id => Threads.FieldOfEach(id, "State")).All(state => state[0] is 'Z' or 'X')
            );
            Signal([ServerId], SigKill);
        }
        else
        {
            // The start has failed, and the file may still have the id of a former process. The script knows its server.
            Process.Terminate();
        }

        await Process.WaitAsync();
    }

    private static List<int> Signal(IEnumerable<int> processes, int signal)
    {
        List<int> ids = [.. processes];
        ids.ForEach(id => _ = SendSignal(id, signal));
        return ids;
    }

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SendSignal(int processId, int signal);
}
