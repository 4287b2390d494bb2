namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>The addresses under which one version of a deployment leads to the app. Printed sheets and passkeys depend on them.</summary>
/// <param name="Present">Null if that version has no app.</param>
internal sealed record AppAddresses(string? Present, ImmutableArray<string> Former)
{
    /// <summary>The file with the former addresses. <c>servers.json</c> has the present one, in every release.</summary>
    private const string FileName = "redirects.json";

    /// <summary>A flag in that file: the first origin of <c>servers.json</c> belongs to another app than the web app.</summary>
    private const string WithoutApp = "without_app";

    internal static AppAddresses Of(AppDescription? app) => new(app?.Origin, [.. app?.Former.Select(former => former.Address) ?? []]);

    /// <param name="folder">One of the numbered folders.</param>
    /// <exception cref="CommandFailedException">A file is damaged.</exception>
    internal static AppAddresses Read(string folder)
    {
        Section redirects = Open(FileName);
        return new AppAddresses(
            redirects.Flag(WithoutApp) ? null : FirstOrigin(Open(Deployment.ServersName)),
            redirects.Texts(FormerAddress.Field, WebOrigin.Form, text => WebOrigin.Of(text) is not null)
        );

        Section Open(string name)
        {
            string file = Path.Combine(folder, name);
            return Section.Parse(file, File.Exists(file) ? InputFile.Read(file) : "{}");
        }

        static string? FirstOrigin(Section servers)
        {
            string? first = servers.Texts("origins", PageOrigin.Form, text => PageOrigin.Of(text) is not null).FirstOrDefault();
            return first is null || WebOrigin.Of(first) is not null ? first : throw servers.Wrong("origins[0]", WebOrigin.Form);
        }
    }

    /// <summary>Adds the file that <see cref="Read"/> needs.</summary>
    internal void AddTo(Dictionary<string, byte[]> files, bool hasOtherOrigins)
    {
        JsonObject? json =
            Present is null && hasOtherOrigins ? new() { [WithoutApp] = true }
            : !Former.IsEmpty ? new() { [FormerAddress.Field] = FormerJson() }
            : null;
        if (json is not null)
        {
            files[FileName] = Encoding.UTF8.GetBytes(JsonText.Indented(json));
        }
    }

    internal JsonArray FormerJson() => new([.. Former.Select(address => (JsonNode)address)]);

    /// <summary>Says what people lose when this version follows another one.</summary>
    internal IEnumerable<Warning> WarningsAfter(AppAddresses before)
    {
        if (Present is not null && before.Present is not null && Present != before.Present)
        {
            // A passkey is bound to the host's name, and the browser's storage to the whole origin.
            string passkeys = new Uri(Present).Host == new Uri(before.Present).Host ? "" : ", and add their passkeys again";
            yield return new Warning(
                $"the app moves from {before.Present} to {Present}: people must sign in and unlock again{passkeys}",
                $"tell them first. At your identity provider, allow the redirect address {Present}/ and the origin {Present}"
            );
        }

        // A redirect at another host than the app's covers all its paths, and may name none.
        IEnumerable<string> needed = before.Former.Select(address => WebOrigin.Of(address) == Present ? address : WebOrigin.Of(address)!);
        foreach (string lost in needed.Prepend(before.Present).Except(Former.Append(Present)).OfType<string>())
        {
            yield return new Warning(
                $"{lost} no longer leads to the app: printed sheets, recovery kits and contact links may have that address",
                $"add it to app.{FormerAddress.Field}, and run this again. Keep its domain: whoever serves it gets the sheets' codes",
                IsGrave: true
            );
        }
    }
}
