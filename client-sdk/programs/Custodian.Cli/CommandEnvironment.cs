using Custodian.Cli.Secrets;
using Custodian.Platform.Connecting;

namespace Custodian.Cli;

/// <summary>All that a command touches besides files and nodes, so that a test can give its own.</summary>
internal sealed record CommandEnvironment
{
    /// <summary>The name of standard input in messages.</summary>
    internal const string InputName = "standard input";

    /// <summary>Standard input.</summary>
    internal required Stream Input { get; init; }

    /// <summary>Whether a person types standard input at a terminal.</summary>
    internal bool IsInputTyped { get; init; }

    /// <summary>Standard output: results only.</summary>
    internal required Stream Output { get; init; }

    /// <summary>Whether standard output goes to a file or a program, and not to a terminal.</summary>
    internal bool IsOutputRedirected { get; init; }

    /// <summary>Standard error: progress, warnings, failures.</summary>
    internal required TextWriter Messages { get; init; }

    /// <summary>Whether standard error goes to a file or a program, and not to a terminal.</summary>
    internal bool AreMessagesRedirected { get; init; }

    /// <summary>The paths of the three streams, in case they are redirected to files.</summary>
    internal ImmutableArray<NamedFile> Redirected { get; init; } =
    [new(InputName, "/dev/stdin"), new("standard output", "/dev/stdout"), new("standard error", "/dev/stderr")];

    /// <summary>Reads an environment variable; null when it is not set.</summary>
    internal required Func<string, string?> Variable { get; init; }

    /// <summary>The clock.</summary>
    internal TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>How long to wait for others.</summary>
    /// <exception cref="CommandFailedException">The variable for this has a wrong value.</exception>
    internal Timeouts Timeouts => Timeouts.Parse(Variable(Timeouts.Variable));

    /// <summary>Changes settings of the SDK. A test stretches secrets less.</summary>
    internal Action<CustodianClientOptions> Adjust { get; init; } = _ => { };

    /// <summary>The length of a new vault account's RSA key in bits; 0 for a key on P-256.</summary>
    internal int ReadingKeyBits { get; init; } = 3072;

    /// <summary>Where a person is asked: the controlling terminal, also when input or output is redirected.</summary>
    internal string TerminalPath { get; init; } = "/dev/tty";

    /// <summary>Makes the way to web servers: with the system's roots and proxy, and without following a redirect by itself.</summary>
    internal Func<HttpMessageHandler> NewWebHandler { get; init; } = () => new SocketsHttpHandler { AllowAutoRedirect = false };

    /// <summary>Sets how the whole process connects. Tests share a process, so by default it does nothing.</summary>
    internal Action<DeviceNetwork> UseNetwork { get; init; } = _ => { };

    /// <summary>Shows a web page to the person. False if there is no browser.</summary>
    internal Func<Uri, bool> OpenBrowser { get; init; } = _ => false;

    /// <summary>Those of this process.</summary>
    internal static CommandEnvironment OfProcess() =>
        new()
        {
            Input = TypedInput.OpenStandardInput(),
            IsInputTyped = !Console.IsInputRedirected,
            Output = OperatingSystem.IsWindows() ? Console.OpenStandardOutput() : new StandardOutput(),
            IsOutputRedirected = Console.IsOutputRedirected,
            Messages = new LossyWriter(Console.Error),
            AreMessagesRedirected = Console.IsErrorRedirected,
            Variable = Environment.GetEnvironmentVariable,
            UseNetwork = network => DeviceNetwork.OfProcess = network,
            OpenBrowser = Browser.TryOpen,
        };
}
