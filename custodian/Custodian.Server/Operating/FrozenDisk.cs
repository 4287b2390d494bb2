using Custodian.Server.Host;

namespace Custodian.Server.Operating;

/// <summary>Keeps <c>status</c> from hanging without a word. A process that waits for a frozen disk cannot even be killed.</summary>
internal static class FrozenDisk
{
    /// <summary>Comes before the command opens the database. If the result is not disposed soon, it tells the operator of the wait.</summary>
    /// <exception cref="OperatorException">The server has already noticed that its disk hangs.</exception>
    internal static IDisposable Guard(ServerSettings server, ReadyAnswer serving)
    {
        string advice = $"check whether the disk of {server.DataFolder} is frozen or failing";
        if (serving.HasHungCommit && !server.Database.IsShared)
        {
            throw new OperatorException($"the server is not ready: {serving.Text}; {advice}", ExitCode.NotReady);
        }

        string note = $"serving: {serving.Text}; the rest takes long{(server.Database.IsShared ? "" : $"; if it does not come, {advice}")}";
        return TimeProvider.System.CreateTimer(_ => Terminal.Note(note), null, HungCommitWatch.Limit, Timeout.InfiniteTimeSpan);
    }
}
