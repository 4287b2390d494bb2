using System.Net;

namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>One replica of a node or a vault. Only its address and its local folder differ from those of the others.</summary>
internal sealed class Replica(string name, ServerCommand command, string folder) : Machine(name)
{
    internal IPEndPoint EndPoint { get; } = NodeProcess.FreeAddress();

    internal string Address => $"https://{EndPoint}";

    private string ReadyFile => Path.Combine(folder, "address");

    /// <summary>The answer of <c>/readyz</c>.</summary>
    internal async Task<string> ReadinessAsync()
    {
        using HttpResponseMessage answer = await WitnessedNodes.Http.GetAsync(new Uri($"{Address}/readyz"));
        return await answer.Content.ReadAsStringAsync();
    }

    protected override ChildProcess Launch()
    {
        string data = Directory.CreateDirectory(Path.Combine(folder, "data")).FullName;
        File.Delete(ReadyFile);
        return command.Start("serve", "--ready-file", ReadyFile, "--override", $"listen={EndPoint}", "--override", $"data={data}");
    }

    protected override Task<bool> ServesAsync() => Task.FromResult(File.Exists(ReadyFile));
}
