using Custodian.Vault.Service.Contents;
using Google.Protobuf;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Holds messages until they are sent. Up to 4 MiB stay in memory. More than that goes into a file, which is deleted on disposal.
/// </summary>
/// <param name="contents">The folders of the vault. The file is made among the uploads.</param>
/// <param name="reserve">The free space that the file must leave on the disk, in bytes.</param>
internal sealed class Spool(ContentFolder contents, long reserve) : IDisposable
{
    private const long MostInMemory = 4 << 20;

    private Stream _messages = new MemoryStream();

    /// <exception cref="IOException">The disk is full, or would have less free space than the reserve.</exception>
    internal void Add(IMessage message)
    {
        if (_messages is MemoryStream small && small.Length + message.CalculateSize() > MostInMemory)
        {
            _messages = MakeFile();
            small.WriteTo(_messages);
        }

        if (_messages is FileStream && contents.FreeBytes < reserve)
        {
            throw new IOException("the disk has too little free space for a long answer; see quota:reserve_mib");
        }

        message.WriteDelimitedTo(_messages);
    }

    /// <summary>The messages in their order.</summary>
    internal IEnumerable<T> Read<T>(MessageParser<T> parser)
        where T : IMessage<T>
    {
        _messages.Position = 0;
        while (_messages.Position < _messages.Length)
        {
            yield return parser.ParseDelimitedFrom(_messages);
        }
    }

    public void Dispose() => _messages.Dispose();

    private FileStream MakeFile() =>
        new(
            Path.Combine(contents.Uploads, Path.GetRandomFileName()),
            new FileStreamOptions
            {
                Mode = FileMode.CreateNew,
                Access = FileAccess.ReadWrite,
                Options = FileOptions.DeleteOnClose,
                UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
                BufferSize = 64 * 1024,
            }
        );
}
