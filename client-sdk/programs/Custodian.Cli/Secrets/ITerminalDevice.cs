namespace Custodian.Cli.Secrets;

/// <summary>A device that a person types on.</summary>
internal interface ITerminalDevice : IDisposable
{
    /// <summary>Shows a text.</summary>
    void Write(string text);

    /// <summary>Waits for a line.</summary>
    /// <param name="buffer">Gets the line in UTF-8, perhaps with its end.</param>
    /// <returns>How many bytes it has.</returns>
    int ReadLine(byte[] buffer);

    /// <summary>Until the result is disposed, asks again whenever the person has paused the program and comes back.</summary>
    IDisposable Repeat(Action ask);

    /// <summary>As <see cref="Repeat"/>, and hides what is typed.</summary>
    IDisposable Hide(Action ask);
}
