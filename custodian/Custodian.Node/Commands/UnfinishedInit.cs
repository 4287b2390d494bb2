using Custodian.Server.Files;

namespace Custodian.Node.Commands;

/// <summary>
/// The mark of an init that has begun and not ended: a file in the data folder. It says that the token, its keys and the file so-pin can
/// only come from this node's init, so a repeated init may use them.
/// </summary>
internal sealed class UnfinishedInit(NodeConfiguration configuration)
{
    private string Mark => Path.Combine(configuration.DataFolder, "init.begun");

    /// <summary>The mark counts for this token only.</summary>
    private string Text => $"{configuration.NodeId} {configuration.Hsm.Device.Identity}\n";

    internal bool IsMarked => File.Exists(Mark) && File.ReadAllText(Mark) == Text;

    /// <exception cref="OperatorException">Another init is at work.</exception>
    internal FileClaim Claim() =>
        FileClaim.TryTake($"{Mark}.lock")
        ?? throw new OperatorException($"another 'custodian init' is at work on {configuration.DataFolder}; wait for its end");

    /// <summary>Sets the mark, or finds out how far the init before this one came.</summary>
    /// <returns>The arguments for the steps that are left.</returns>
    internal async Task<InitCommand.Arguments> ContinueAsync(InitCommand.Arguments arguments, HsmPin pin, CancellationToken cancellation)
    {
        if (!IsMarked)
        {
            DurableFile.Replace(Mark, Text);
            return arguments;
        }

        if (arguments.MakeToken && configuration.Hsm.Device is Pkcs11Device token && !NewToken.Exists(token))
        {
            // That PIN belongs to no token.
            File.Delete(NewToken.OfficersPinIn(InitCommand.FolderOfOfficersPin(configuration)));
            return arguments;
        }

        IReadOnlyList<string> keys = await TokenKeys.FindAsync(configuration.Hsm.Options(pin, arguments.Evaluation), cancellation);

        // The init before this one may have made the database, and a replica on another machine may have served from it. Nothing here would
        // show that. So only the operator can say that an empty database is right.
        bool mayReuseKeys = arguments.ReuseKeys || !configuration.Database.IsShared;
        return arguments with { MakeToken = false, ReuseKeys = keys.Count > 0 && mayReuseKeys };
    }

    /// <summary>Removes the mark. If the database is lost later, init must not make an empty one unless the operator asks for it.</summary>
    internal void End()
    {
        File.Delete(Mark);
        DurableFile.SyncFolderOf(Mark);
    }

    /// <summary>For a node that has its database: removes the mark of an init that was interrupted at its last step.</summary>
    internal void EndIfLeft()
    {
        try
        {
            if (File.Exists(Mark))
            {
                End();
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // A replica's folder may be read-only. That must not keep it from serving.
        }
    }
}
