using System.Text.RegularExpressions;

namespace Custodian.Client.Tests.Readme;

/// <summary>Keeps out the terms that docs/glossary.md has replaced. Names of code, flags and fields may still have them.</summary>
public sealed partial class GlossaryTests
{
    /// <summary>These pages speak of the attributes of PKCS #11 and of identity providers.</summary>
    private static readonly string[] s_withForeignAttributes = ["hsm.md", "providers.md", "moving-the-login.md"];

    private static readonly string[] s_pages =
    [
        Repository.PathOf("README.md"),
        Repository.PathOf("threat-model.md"),
        .. Directory.GetFiles(Repository.PathOf("docs"), "*.md", SearchOption.AllDirectories),
    ];

    [Fact]
    public void Prose_OfThePages_HasNoRetiredWord() =>
        Assert.Empty(
            from page in s_pages
            from word in Retired().Matches(CodeOrAddress().Replace(File.ReadAllText(page), ""))
            where !(word.Groups["attribute"].Success && s_withForeignAttributes.Contains(Path.GetFileName(page)))
            select $"{page}: {word.Value}"
        );

    [Fact]
    public void Texts_OfTheAppInEnglish_HaveNoRetiredWord()
    {
        string[] texts =
        [
            .. Directory
                .GetFiles(Repository.PathOf("client-sdk/web/app/src/texts/en"), "*.ts*", SearchOption.AllDirectories)
                .SelectMany(file => Literal().Matches(File.ReadAllText(file)))
                .Select(literal => Placeholder().Replace(literal.Value, "")),
        ];

        Assert.Contains("\"My items\"", texts);
        Assert.DoesNotContain(texts, Retired().IsMatch);
    }

    /// <summary>The manual says "item" and "fresh start".</summary>
    [GeneratedRegex(@"\b((?<attribute>attributes?)|start(s|ed|ing)? over)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Retired();

    [GeneratedRegex(@"```.*?```|`[^`\n]*`|\]\([^)]*\)", RegexOptions.Singleline)]
    private static partial Regex CodeOrAddress();

    /// <summary>A string, a template or a fragment of JSX.</summary>
    [GeneratedRegex("\"[^\"\n]*\"|`[^`\n]*`|<>.*?</>", RegexOptions.Singleline)]
    private static partial Regex Literal();

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Placeholder();
}
