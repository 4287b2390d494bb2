namespace Custodian.Vault.Protocol;

/// <summary>The file by which a website names its account and signing key. <see cref="Invitation.ToJson"/> writes it.</summary>
internal static class ContactFile
{
    internal const string Path = "/.well-known/custodian-contact.json";

    /// <summary>The longest file, in bytes.</summary>
    internal const int MaxSize = 64 * 1024;

    /// <summary>Reads what a website served.</summary>
    /// <exception cref="RequestRefusedException">It is no contact file.</exception>
    internal static Invitation Read(ReadOnlySpan<byte> body)
    {
        try
        {
            return body.Length <= MaxSize
                ? InvitationText.ReadFile(InvitationText.Decode(body))
                : throw new VaultFormatException("invitation", $"at most {MaxSize} bytes");
        }
        catch (VaultFormatException wrong)
        {
            throw new RequestRefusedException(
                RequestFault.NoContactFile,
                $"the site's {Path} is no contact file: {ForeignText.Line(wrong.Message)}",
                wrong
            );
        }
    }
}
