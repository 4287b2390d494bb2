using System.Runtime.InteropServices;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// The process in which a running node has its HSM, as the machine's operator sees it. It is found among the node's child processes.
/// </summary>
internal sealed class HsmHostProcess
{
    private const int SigKill = 9;
    private const int SigContinue = 18;
    private const int SigStop = 19;

    private HsmHostProcess(int id) => Id = id;

    internal int Id { get; }

    internal bool Exists => Send(Id, 0) == 0 && StateOf(Id) != 'Z';

    /// <summary>Waits for a node's host process. With <paramref name="before"/>, waits for a different one.</summary>
    internal static async Task<HsmHostProcess> OfAsync(NodeProcess node, HsmHostProcess? before = null)
    {
        int[] children = [];
        await Eventually.HoldsAsync(() =>
        {
            children = [.. ChildrenOf(node.Process.Id)];
            return children.Length == 1 && children[0] != before?.Id;
        });
        return new HsmHostProcess(children[0]);
    }

    /// <summary>The running children of a process.</summary>
    internal static IEnumerable<int> ChildrenOf(int parent) =>
        Directory
            .EnumerateDirectories("/proc")
            .Select(folder => int.TryParse(Path.GetFileName(folder), out int id) ? id : 0)
            .Where(id => id > 0 && ParentOf(id) == parent);

    internal void Kill() => _ = Send(Id, SigKill);

    internal void Stop()
    {
        _ = Send(Id, SigStop);
        Threads.WaitUntilStopped(Id);
    }

    internal void Continue() => _ = Send(Id, SigContinue);

    /// <summary>
    /// Waits until the process has ended. That can take 30 s, the deadline of a start, if its module stopped answering during the start.
    /// </summary>
    internal Task GoneAsync() => Eventually.HoldsAsync(() => !Exists);

    private static int ParentOf(int id) =>
        StatOf(id) is { } stat ? int.Parse(stat[1], System.Globalization.CultureInfo.InvariantCulture) : 0;

    private static char StateOf(int id) => StatOf(id) is { } stat ? stat[0][0] : 'Z';

    /// <summary>
    /// The fields after the process's name: state, parent and more. The name is skipped because it may contain any character. Null if the
    /// process has ended.
    /// </summary>
    private static string[]? StatOf(int id)
    {
        try
        {
            string stat = File.ReadAllText($"/proc/{id}/stat");
            return stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
        }
        catch (IOException)
        {
            return null;
        }
    }

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Send(int processId, int signal);
}
