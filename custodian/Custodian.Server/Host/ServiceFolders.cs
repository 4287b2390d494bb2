namespace Custodian.Server.Host;

/// <summary>The folders of a service, in the variables that systemd has for them. The scripts of the Debian packages set them, too.</summary>
internal static class ServiceFolders
{
    /// <summary>The folder for data; null outside a service.</summary>
    internal static string? State => Read("STATE_DIRECTORY");

    /// <summary>The file in the current folder if it is there, else the one in the service's folder of settings.</summary>
    internal static string FindSettings(string file) =>
        !File.Exists(file) && Read("CONFIGURATION_DIRECTORY") is { } folder ? Path.Combine(folder, file) : file;

    private static string? Read(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } folders ? folders.Split(':')[0] : null;
}
