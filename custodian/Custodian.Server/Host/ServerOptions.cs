using System.CommandLine;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using Custodian.Server.Data;
using Custodian.Server.Files;
using Custodian.Server.Log;
using Custodian.Server.Settings;

namespace Custodian.Server.Host;

/// <summary>
/// The options that every command of a server has. Also loads the configuration and reports failures for every command.
/// </summary>
/// <param name="file">The default of <c>--config</c>.</param>
/// <param name="example">A setting with its value, for the help text.</param>
/// <param name="sections">The sections whose files most commands read, so that they must exist.</param>
/// <param name="read">Reads the settings by name; null if one of them is a mistake.</param>
internal abstract class ServerOptions<T>(string file, string example, IReadOnlyList<string> sections, Func<SettingsReader, T?> read)
    where T : ServerSettings
{
    /// <summary>The sections whose files <c>serve</c> reads.</summary>
    private IReadOnlyList<string> SectionsOfServe => [.. sections, "tls", "issuers", "witness", "notices", Deployment.Setting];

    internal Option<string> Config { get; } =
        new("--config") { Description = "the configuration file (JSON)", DefaultValueFactory = _ => ServiceFolders.FindSettings(file) };

    internal Option<string[]> Override { get; } =
        new("--override")
        {
            Description = $"replaces a setting of the file, such as {example}; can be given several times",
            DefaultValueFactory = _ => [],
            AllowMultipleArgumentsPerToken = false,
        };

    internal Option<bool> Json { get; } = new("--json") { Description = "print the result as JSON" };

    /// <summary>Makes a command that has these options and its own.</summary>
    /// <param name="description">The text for <c>--help</c>.</param>
    /// <param name="own">The command's own options.</param>
    /// <param name="run">Runs the command, and returns the exit status.</param>
    /// <param name="sectionsWithFiles">The sections whose files this command reads. Null if it reads the same as most.</param>
    internal Command Build(
        string name,
        string description,
        IEnumerable<Option> own,
        Func<ParseResult, T, CancellationToken, Task<int>> run,
        IReadOnlyList<string>? sectionsWithFiles = null
    )
    {
        var command = new Command(name, JoinLines(description)) { Config, Override, Json };
        foreach (Option option in own)
        {
            command.Options.Add(option);
        }

        command.Validators.Add(RefuseEmptyValues);
        command.SetAction((parsed, cancellation) => RunAsync(parsed, run, Load(parsed, sectionsWithFiles ?? sections), cancellation));
        return command;
    }

    /// <summary>Makes the command <c>doctor</c>, which can compare a new file of the deployment with the installed one.</summary>
    internal Command BuildDoctor(string description, IEnumerable<Option> own, Func<ParseResult, T, CancellationToken, Task<int>> run)
    {
        Command doctor = Build("doctor", description, own, run);
        doctor.SetAction((parsed, cancellation) => RunAsync(parsed, run, LoadWithNewDeployment(parsed), cancellation));
        return doctor;
    }

    /// <summary>Adds flags to the command <c>init</c>. If none of them is given, the command runs as it did.</summary>
    /// <param name="addTo">Adds the settings that the flags give.</param>
    /// <param name="run">Runs the command with these settings, which are not written yet.</param>
    internal Command WithFlags(
        Command init,
        IReadOnlyList<Option> flags,
        Action<FirstSettings, ParseResult> addTo,
        Func<ParseResult, T, FirstSettings, CancellationToken, Task<int>> run
    )
    {
        var plain = (AsynchronousCommandLineAction)init.Action!;
        foreach (Option flag in flags)
        {
            init.Options.Add(flag);
        }

        init.SetAction(
            (parsed, cancellation) =>
            {
                if (!flags.Any(flag => parsed.GetResult(flag) is { Implicit: false }))
                {
                    return plain.InvokeAsync(parsed, cancellation);
                }

                var first = new FirstSettings(parsed.GetValue(Config)!, parsed.GetValue(Override)!);
                try
                {
                    addTo(first, parsed);
                }
                catch (OperatorException wrong)
                {
                    Terminal.Error(wrong.Message);
                    return Task.FromResult(ExitCode.Usage);
                }

                return RunAsync(
                    parsed,
                    (_, configuration, _) => run(parsed, configuration, first, cancellation),
                    first.Load(read),
                    cancellation
                );
            }
        );
        return init;
    }

    /// <summary>Makes the command <c>serve</c>.</summary>
    /// <param name="server">What the help calls the server.</param>
    /// <param name="serve">Gets the path of the ready file, or null. Serves, and returns the exit status.</param>
    internal Command BuildServe(string server, string description, Func<T, string?, CancellationToken, Task<int>> serve)
    {
        var readyFile = new Option<string?>("--ready-file")
        {
            Description =
                $"a file that gets the {server}'s address as soon as it serves, for scripts that wait; the {server} removes it when it stops",
        };
        return Build(
            CommandProgram.Serve,
            description,
            [readyFile],
            (parsed, configuration, cancellation) => serve(configuration, parsed.GetValue(readyFile), cancellation),
            SectionsOfServe
        );
    }

    /// <summary>
    /// Finds files because of which the server would not start. A running server goes on with what it has read from them, so nobody notices
    /// before the next start.
    /// </summary>
    internal IEnumerable<string> FindStartProblems(ParseResult parsed) =>
        Load(parsed, SectionsOfServe)
            .Mistakes.Select(mistake => $"{mistake}; a running server goes on with what it has read, but does not start again");

    /// <summary>The witnesses as <c>serve</c> knows them. Other commands do not read all of their files.</summary>
    internal WitnessSettings ReadWitnesses(ParseResult parsed) =>
        Load(parsed, SectionsOfServe).Configuration?.Witnesses ?? WitnessSettings.None;

    /// <summary>Words a failure for the operator. Null for an unexpected exception.</summary>
    internal virtual OperatorException? Explain(Exception failure, T configuration) =>
        failure switch
        {
            OperatorException worded => worded,
            StorageException { Restore.Database: { } name } ofCopy when !configuration.IsOwnDatabase(name) => new(ofCopy.MessageForCopy),
            StorageException => new(failure.Message),
            IOException or UnauthorizedAccessException => new(FileFailure.Describe(failure)),
            _ => null,
        };

    /// <summary>
    /// Joins the lines of a help text, so that it wraps at the terminal's width. A line that ends with a full stop ends a paragraph.
    /// </summary>
    private static string JoinLines(string text) => text.Replace(".\n", "\0").Replace('\n', ' ').Replace("\0", ".\n");

    /// <summary>An empty value usually comes from a variable that a script has not set.</summary>
    private static void RefuseEmptyValues(CommandResult command)
    {
        foreach (OptionResult option in command.Children.OfType<OptionResult>().Where(o => o.Tokens.Any(t => t.Value.Length == 0)))
        {
            command.AddError($"{option.Option.Name} is empty");
        }
    }

    private LoadedConfiguration<T> Load(ParseResult parsed, IReadOnlyList<string> sectionsWithFiles) =>
        ConfigurationLoader.Load(parsed.GetValue(Config)!, parsed.GetValue(Override)!, read, sectionsWithFiles);

    private LoadedConfiguration<T> LoadWithNewDeployment(ParseResult parsed)
    {
        const string Prefix = $"{Deployment.Setting}=";
        var byDeployment = parsed.GetValue(Override)!.ToLookup(one => one.StartsWith(Prefix, StringComparison.OrdinalIgnoreCase));
        if (byDeployment[true].LastOrDefault()?[Prefix.Length..] is not { Length: > 0 } named)
        {
            return Load(parsed, sections);
        }

        // Other paths are relative to the settings' folder. A file that has just arrived is where the operator works.
        LoadedConfiguration<T> loaded = LoadWith(Prefix + (File.Exists(named) ? Path.GetFullPath(named) : named));
        if (loaded.Configuration is not { Deployment: { } proposed } configuration)
        {
            return loaded;
        }

        T? installed = LoadWith().Configuration;
        if (installed?.Deployment?.Path == proposed.Path)
        {
            SettingMistake same = new(Deployment.Setting, $"{proposed.Path} is the installed file; name the new one by its full path");
            return loaded with { Warnings = [.. loaded.Warnings, same] };
        }

        Deployment compared = proposed with { Installed = installed?.Witnesses.Sets ?? [] };
        return loaded with { Configuration = configuration with { Deployment = compared } };

        LoadedConfiguration<T> LoadWith(params string[] more) =>
            ConfigurationLoader.Load(parsed.GetValue(Config)!, [.. byDeployment[false], .. more], read, sections);
    }

    private async Task<int> RunAsync(
        ParseResult parsed,
        Func<ParseResult, T, CancellationToken, Task<int>> run,
        LoadedConfiguration<T> loaded,
        CancellationToken cancellation
    )
    {
        if (loaded.Configuration is not { } configuration)
        {
            foreach (SettingMistake mistake in loaded.Mistakes)
            {
                Terminal.Error(mistake.ToString());
            }

            return ExitCode.Usage;
        }

        foreach (SettingMistake warning in loaded.Warnings)
        {
            Terminal.Note($"warning: {warning}");
        }

        try
        {
            return await run(parsed, configuration, cancellation);
        }
        catch (Exception failure) when (Explain(failure, configuration) is { } known)
        {
            Terminal.Error(known.Message);
            return known.ExitCode;
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            Terminal.Error("interrupted");
            return ExitCode.Failed;
        }
        catch (Exception unforeseen)
        {
            // No stack trace: it does not help an operator.
            Terminal.Error($"unexpected error: {unforeseen.GetType().Name}: {unforeseen.Message.ReplaceLineEndings(" ")}");
            return ExitCode.Failed;
        }
    }
}
