namespace Custodian.EndToEnd.Tests.Secrets;

/// <summary>
/// Three real nodes behind taps, and a device with a marked key and a marked secret. The device has enrolled, recovered, and tried one
/// wrong secret. It still holds the recovered key.
/// </summary>
public sealed class MarkedRealm : IAsyncLifetime
{
    private readonly List<Tap> _taps = [];

    internal Realm Realm { get; private set; } = null!;

    internal DeviceProcess Device { get; private set; } = null!;

    internal Insider Insider { get; private set; } = null!;

    internal IReadOnlyList<Tap> Taps => _taps;

    internal Mark Key { get; } = new("the private key", RandomNumberGenerator.GetBytes(1200));

    /// <summary>The secret as the user types it.</summary>
    internal string Typed { get; private set; } = "";

    /// <summary>The user's secret in all of its forms.</summary>
    internal Mark[] Secret { get; private set; } = [];

    /// <summary>The values that only the device may hold, and only while it works.</summary>
    internal Mark[] Secrets => [Key, .. Secret, .. Insider.Secrets];

    /// <summary>The file pattern of the device's tokens.</summary>
    internal string TokenPattern { get; private set; } = "";

    /// <summary>The device's tokens. The marks are their signatures, because all tokens begin alike.</summary>
    internal Mark[] Tokens =>
        [
            .. Realm.Nodes.Select(n => new Mark(
                $"the token for {n.NodeId}",
                Encoding.ASCII.GetBytes(
                    File.ReadAllText(TokenPattern.Replace("{node_id}", n.NodeId, StringComparison.Ordinal)).Split('.')[2]
                )
            )),
        ];

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        Realm = await Realm.StartAsync(3);

        // A search stops the HSM's process. On a busy machine, that takes longer than the node's test of the HSM may.
        Realm.Expected.Add("the HSM did not answer its test");
        string subject = Realm.NewSubject();
        TokenPattern = Realm.WriteTokens(subject);
        (Typed, Secret) = Insider.NewSecret();
        _taps.AddRange(Realm.Nodes.Select(n => Tap.InFrontOf(n, Realm.CaFile)));
        Device = await DeviceProcess.StartAsync(TappedSet(), TokenPattern, Directory.CreateDirectory(Realm.NewFile("device-tmp")).FullName);
        await Device.TakeKeyAsync(Key.Bytes);
        await Device.TakeSecretAsync(Typed);
        await Device.EnrolAsync();
        await Device.RecoverAsync();
        await Device.GuessWronglyAsync();
        Insider = await Insider.LearnAsync(Realm, subject, Typed);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await Device.DisposeAsync();
        foreach (Tap tap in _taps)
        {
            await tap.DisposeAsync();
        }

        await Realm.DisposeAsync();
    }

    /// <summary>The set file, with the addresses of the taps instead of the nodes.</summary>
    private string TappedSet()
    {
        JsonNode set = JsonNode.Parse(File.ReadAllText(Realm.SetFile))!;
        foreach ((Tap tap, int i) in _taps.Select((t, i) => (t, i)))
        {
            set["nodes"]![i]!["address"] = tap.Address;
        }

        string file = Path.Combine(Realm.Folder, "tapped.json");
        File.WriteAllText(file, set.ToJsonString());
        return file;
    }
}
