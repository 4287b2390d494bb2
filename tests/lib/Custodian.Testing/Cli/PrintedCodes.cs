using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Custodian.Client.Tests.Cli;

/// <summary>Reads the QR codes of a page that <c>custody kit</c> made, with zbar, an independent program.</summary>
internal static partial class PrintedCodes
{
    private const int DotSize = 4;

    /// <summary>The text of each code, in the page's order.</summary>
    /// <param name="page">The page's HTML.</param>
    /// <param name="folder">Gets the pictures.</param>
    internal static async Task<string[]> ReadAsync(string page, string folder) =>
        await Task.WhenAll(Svg().Matches(page).Select((svg, i) => ReadByZbarAsync(svg.Value, Path.Combine(folder, $"code-{i}.pgm"))));

    /// <summary>Draws a code and lets zbar read it.</summary>
    private static async Task<string> ReadByZbarAsync(string svg, string picture)
    {
        int size = int.Parse(ViewBox().Match(svg).Groups[1].Value, CultureInfo.InvariantCulture) * DotSize;
        byte[] dots = new byte[size * size];
        dots.AsSpan().Fill(255);
        foreach (Match run in Run().Matches(svg))
        {
            int[] at = [.. run.Groups.Values.Skip(1).Select(g => int.Parse(g.ValueSpan, CultureInfo.InvariantCulture) * DotSize)];
            for (int row = at[1]; row < at[1] + DotSize; row++)
            {
                dots.AsSpan((row * size) + at[0], at[2]).Clear();
            }
        }

        await File.WriteAllBytesAsync(picture, [.. Encoding.ASCII.GetBytes($"P5 {size} {size} 255\n"), .. dots]);

        // With other kinds of codes switched on, zbar can see a bar code in the dots.
        using Process zbar = Process.Start(
            new ProcessStartInfo("zbarimg", ["--raw", "--quiet", "-Sdisable", "-Sqrcode.enable", picture])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        return await zbar.StandardOutput.ReadToEndAsync();
    }

    [GeneratedRegex("<svg.*?</svg>", RegexOptions.Singleline)]
    private static partial Regex Svg();

    [GeneratedRegex("viewBox=\"0 0 ([0-9]+)")]
    private static partial Regex ViewBox();

    [GeneratedRegex("M([0-9]+) ([0-9]+)h([0-9]+)v1h")]
    private static partial Regex Run();
}
