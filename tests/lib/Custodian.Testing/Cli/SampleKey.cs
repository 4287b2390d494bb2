namespace Custodian.Client.Tests.Cli;

/// <summary>Key files that look random, as real ones do.</summary>
internal static class SampleKey
{
    /// <summary>A text in the form of PEM. The same name gives the same text.</summary>
    internal static string Of(string name) => PemEncoding.WriteString("PRIVATE KEY", SHA512.HashData(Encoding.UTF8.GetBytes(name))) + "\n";
}
