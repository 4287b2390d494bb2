namespace Custodian.Node.Tests.Host;

/// <summary>
/// Files in a volume that Kubernetes renews. Each file is a link into a folder, and that folder is itself a link. A renewal replaces only
/// the second link. All files have the same time.
/// </summary>
internal sealed class SecretVolume : IDisposable
{
    private const string Current = "..data";

    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-volume-").FullName;
    private int _version;

    internal string PathOf(string name) => Path.Combine(_folder, name);

    internal void Renew(params (string Name, string Content)[] files)
    {
        string version = $"..{++_version}";
        Directory.CreateDirectory(PathOf(version));
        foreach ((string name, string content) in files)
        {
            string file = Path.Combine(_folder, version, name);
            File.WriteAllText(file, content);
            File.SetLastWriteTimeUtc(file, DateTime.UnixEpoch);
            if (_version == 1)
            {
                File.CreateSymbolicLink(PathOf(name), Path.Combine(Current, name));
            }
        }

        File.Delete(PathOf(Current));
        Directory.CreateSymbolicLink(PathOf(Current), version);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
