namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>The addresses under which one version of a deployment leads to the app. Printed sheets and passkeys depend on them.</summary>
/// <param name="Present">Null if that version has no app.</param>
internal sealed record AppAddresses(string? Present, ImmutableArray<string> Former)
{
    /// <summary>The file with the former addresses. <c>servers.json</c> has the present one, in every release.</summary>
    private const string FileName = "redirects.json";

    internal static AppAddresses Of(AppDescription? app) => new(app?.Origin, [.. app?.Former.Select(former => former.Address) ?? []]);

    /// <param name="folder">One of the numbered folders.</param>
    /// <exception cref="CommandFailedException">A file is damaged.</exception>
    internal static AppAddresses Read(string folder)
    {
        return new AppAddresses(List(Deployment.ServersName, "origins").FirstOrDefault(), List(FileName, FormerAddress.Field));

        ImmutableArray<string> List(string name, string field) =>
            Path.Combine(folder, name) is var file && File.Exists(file)
                ? Section.Parse(file, InputFile.Read(file)).Texts(field, WebOrigin.Form, text => WebOrigin.Of(text) is not null)
                : [];
    }

    /// <summary>Adds the file that <see cref="Read"/> needs.</summary>
    internal void AddTo(Dictionary<string, byte[]> files)
    {
        if (!Former.IsEmpty)
        {
            JsonObject json = new() { [FormerAddress.Field] = FormerJson() };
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
                $"add it to app.{FormerAddress.Field}, and run this again. Keep its domain: whoever serves it gets the sheets' codes"
            );
        }
    }
}
