namespace Custodian.EndToEnd.Tests.Secrets;

/// <summary>Tests the search itself: a search that misses parts of a secret would show nothing.</summary>
public sealed class MarkSearchTests
{
    private static readonly byte[] s_mark = new Draws("a mark to search for").Bytes(40);

    [Theory]
    [InlineData(0)]
    [InlineData(255)]
    public void Look_ShortestPartThatIsAlwaysFound_IsSeenWhereverItBegins(byte around)
    {
        for (int from = 0; from + MarkSearch.Found <= s_mark.Length; from++)
        {
            for (int shift = 0; shift < 3 * MarkSearch.Step; shift++)
            {
                byte[] data = [.. Enumerable.Repeat(around, 100)];
                s_mark.AsSpan(from, MarkSearch.Found).CopyTo(data.AsSpan(shift));

                MarkSearch search = new([new Mark("the mark", s_mark)]);
                search.Look(data, at => $"byte {at}");

                // The part can be seen twice if the byte beside it is the mark's next one by chance.
                Assert.NotEmpty(search.Sightings);
                Assert.All(search.Sightings, seen => Assert.Equal($"byte {shift + seen.Offset - from}", seen.Place));
            }
        }
    }
}
