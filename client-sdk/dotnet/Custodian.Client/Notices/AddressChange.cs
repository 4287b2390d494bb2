using System.Globalization;

namespace Custodian.Client;

/// <summary>
/// Addresses to add and to remove. Each server applies it to its own addresses, so no server learns those of another: they may be a
/// thief's. Making the same change twice does no harm.
/// </summary>
public sealed class AddressChange
{
    /// <summary>The addresses that should get mail. A server keeps at most two. Default none.</summary>
    public IReadOnlyList<NoticeAddress> Add
    {
        get;
        init => field = [.. value ?? throw new ArgumentNullException(nameof(Add))];
    } = [];

    /// <summary>The addresses to remove, unless <see cref="Add"/> has them too. They get mail for 30 more days. Default none.</summary>
    public IReadOnlyList<NoticeAddress> Remove
    {
        get;
        init => field = [.. value ?? throw new ArgumentNullException(nameof(Remove))];
    } = [];

    /// <summary>Whether to remove every address that <see cref="Add"/> does not have. Default false.</summary>
    public bool RemoveOthers { get; init; }

    /// <summary>
    /// The language of the mails to new addresses, such as <c>de</c>. Of <c>de-CH</c>, only <c>de</c> is kept. A server that lacks the
    /// language writes English. Default the language of <see cref="CultureInfo.CurrentUICulture"/>, or <c>en</c>.
    /// </summary>
    /// <exception cref="ArgumentException">The text names no language.</exception>
    public string Language
    {
        get;
        init =>
            field = LanguageTag.Read(value ?? "") ?? throw new ArgumentException("Language should be a language tag, such as en or de-CH");
    } = LanguageTag.Read(CultureInfo.CurrentUICulture.Name) ?? LanguageTag.Default;

    /// <summary>One server's present addresses after the change; null if they would be too many.</summary>
    internal NoticeAddress[]? ApplyTo(IEnumerable<NoticeAddress> present)
    {
        NoticeAddress[] next = [.. (RemoveOthers ? [] : present.Except(Remove)).Union(Add)];
        return next.Length <= AddressForm.MostPresent ? next : null;
    }
}
