using Custodian.Cli.Files;

namespace Custodian.Cli.Tests.Files;

/// <summary>Tests the warning for files that are no private key, and that it spares keys in forms that <c>custody</c> does not know.</summary>
public sealed class PlainTextTests
{
    private const string Readme = "# My project\n\nRun `make install`, and see https://example.org/docs/start.html for more.\n";

    [Theory]
    [InlineData(Readme)]
    [InlineData("my-laptop\n")]
    [InlineData("Grüße aus Köln, und bis bald!\n")]
    [InlineData("127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost\n")]
    public void IsIn_TextOfPeople_IsTrue(string text) => Assert.True(PlainText.IsIn(Encoding.UTF8.GetBytes(text)));

    [Theory]
    [InlineData("[Interface]\nPrivateKey = yAnz5TF+lXXJte14tji3zlMNq+hd2rYUIgJBgB3fBmk=\n")]
    [InlineData("legal winner thank year wave sausage worth useful legal winner thank yellow\n")]
    [InlineData(
        "1. legal\n2. winner\n3. thank\n4. year\n5. wave\n6. sausage\n7. worth\n8. useful\n9. legal\n10. winner\n11. thank\n12. yellow\n"
    )]
    [InlineData("k3$Jd!x.Qw:9-zR(p7\n")]
    [InlineData("a text with a zero byte\0")]
    public void IsIn_MayBeAKey_IsFalse(string text) => Assert.False(PlainText.IsIn(Encoding.UTF8.GetBytes(text)));

    [Fact]
    public void IsIn_RandomKey_IsFalse()
    {
        Draws draws = new("random keys in text");
        foreach (int _ in Effort.Rounds(10_000, 1_000_000))
        {
            byte[] key = draws.Bytes(draws.Pick([32, 64, 256]));
            Assert.All(
                [key, Encoding.ASCII.GetBytes(Convert.ToHexString(key)), Encoding.ASCII.GetBytes(Convert.ToBase64String(key))],
                form => Assert.False(PlainText.IsIn(form), Convert.ToHexString(key))
            );
        }
    }

    /// <summary>There is no terminal here, so a person is only warned before the secret would be asked for.</summary>
    [Theory]
    [InlineData("", true)]
    [InlineData("secret\n", false)]
    public async Task Enroll_PlainText_WarnsAPersonAndRefusesNothing(string input, bool isWarned)
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();

        var enrolled = await device.RunAsync(input, ["enroll", device.Folder.Write("README.md", Readme)]);

        Assert.Equal(isWarned, enrolled.Messages.Contains("does not look like a private key", StringComparison.Ordinal));
        Assert.Equal(!isWarned, enrolled.Status == ExitCode.Done);
    }
}
