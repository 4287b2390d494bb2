using Custodian.Hsm;
using Custodian.Hsm.Tpm;
using Custodian.Node.Hsm;

namespace Custodian.Benchmarks;

/// <summary>
/// Sends the three commands of an Evaluate to a node's TPM, without the node. It has a salted session of its own, and a record's key under
/// the node's wrap key.
/// </summary>
internal sealed class BareTpm : IDisposable
{
    private readonly TpmLink _link;
    private readonly uint _parent;
    private readonly ChildKey _key;
    private readonly byte[] _point;
    private readonly byte[] _evaluated = new byte[Limits.WordSize];

    internal BareTpm(NodeProcess node, string tcti)
    {
        using HsmPin pin = PinSource.Read(Path.Combine(node.Folder, "pin"));
        var options = new TpmOptions
        {
            Tcti = tcti,
            Folder = Path.Combine(node.Folder, "data"),
            Pin = pin,
        };
        using TpmKeySet keys = TpmKeySet.Read(options.Folder);
        TpmParent wrap = keys.Parents[^1];
        _link = TpmLink.Open(tcti);
        TpmSession.OpenHome(_link, options, keys);
        _parent = options.Attach(_link, wrap);
        byte[] template = TpmAreas.RecordKey(wrap.Area);
        _key = _link.Create(_parent, template);
        _point = TpmAreas.PointOf(_key.Area, template);
    }

    /// <summary>Load, ECDH_ZGen and FlushContext.</summary>
    internal void Evaluate()
    {
        using TpmLink.Loaded loaded = _link.Load(_parent, _key);
        _link.Multiply(loaded.Key, _point, _evaluated);
    }

    public void Dispose() => _link.Dispose();
}
