using System.Security.Cryptography.X509Certificates;

namespace Custodian.Platform;

/// <summary>
/// Lets a program run under a user id that has no home, as in many containers. For each chain of certificates, .NET looks into stores in
/// the user's home. It throws if there is no home at all.
/// </summary>
internal static class MissingHomeFolder
{
    private const string Variable = "HOME";

    /// <summary>Nobody can put a certificate below this path.</summary>
    private const string EmptyHome = "/dev/null";

    /// <summary>Gives such a user empty stores. Call it first in a program, before other threads run.</summary>
    internal static void UseEmptyStores()
    {
        // Without a home, .NET gives the root folder.
        if (
            !string.IsNullOrEmpty(Environment.GetEnvironmentVariable(Variable))
            || Environment.GetFolderPath(Environment.SpecialFolder.UserProfile) is not ("" or "/")
        )
        {
            return;
        }

        // .NET keeps the path from its first use of a store. The program and its children must still see that there is no home.
        Environment.SetEnvironmentVariable(Variable, EmptyHome);
        new X509Store(StoreName.CertificateAuthority, StoreLocation.CurrentUser, OpenFlags.ReadOnly).Dispose();
        Environment.SetEnvironmentVariable(Variable, null);
    }
}
