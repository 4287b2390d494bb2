using System.Globalization;
using Custodian.Cli;
using Custodian.Cli.Commands;
using Custodian.Cli.Files;

namespace Custodian.Client.Tests.Cli;

/// <summary>Standard input, output and error of a command under test.</summary>
internal sealed class Console : IDisposable
{
    /// <summary>Makes commands wait long for slow servers. A test's own value of this variable comes first.</summary>
    private static readonly (string Name, string Value) LongTimeout = (
        "CUSTODY_TIMEOUT",
        Patience.Limit.TotalSeconds.ToString(CultureInfo.InvariantCulture)
    );

    private readonly MemoryStream _output = new();
    private readonly CuedWriter _messages = new();

    internal string Output => Encoding.UTF8.GetString(_output.ToArray());

    internal string Messages => _messages.ToString();

    /// <summary>
    /// Whether commands work as hard as for a person. By default they stretch a new secret at the lowest cost, and make no RSA keys.
    /// </summary>
    internal bool IsAtFullCost { get; init; }

    /// <summary>Is told each line of standard error when it is written.</summary>
    internal Action<string>? OnMessage
    {
        set => _messages.OnLine = value;
    }

    internal CommandEnvironment CommandEnvironment(
        string input = "",
        string terminal = "/nonexistent",
        TimeProvider? time = null,
        NamedFile? redirected = null,
        Func<HttpMessageHandler>? web = null,
        params (string Name, string Value)[] variables
    )
    {
        CommandEnvironment environment = new()
        {
            Input = new MemoryStream(Encoding.UTF8.GetBytes(input)),
            Output = _output,
            Messages = _messages,
            Variable = name => variables.Append(LongTimeout).FirstOrDefault(v => v.Name == name).Value,
            TerminalPath = terminal,
            Redirected = redirected is { } file ? [file] : [],
            Time = time ?? TimeProvider.System,
            Adjust = options =>
            {
                // A scripted outage never ends. The stage networks has one that does.
                options.OutageTimeout = TimeSpan.Zero;
                if (!IsAtFullCost)
                {
                    options.Stretching = new StretchingCost(Limits.MinMemoryKib, 1, 1);
                }
            },
        };
        environment = web is null ? environment : environment with { NewWebHandler = web };
        return IsAtFullCost ? environment : environment with { ReadingKeyBits = 0 };
    }

    internal Task<int> RunAsync(params string[] arguments) => CustodyCommand.RunAsync(arguments, CommandEnvironment());

    public void Dispose()
    {
        _output.Dispose();
        _messages.Dispose();
    }

    private sealed class CuedWriter : StringWriter
    {
        internal Action<string>? OnLine { get; set; }

        public override void WriteLine(string? value)
        {
            base.WriteLine(value);
            OnLine?.Invoke(value ?? "");
        }
    }
}
